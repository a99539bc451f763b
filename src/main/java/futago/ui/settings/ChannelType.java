package futago.ui.settings;

import futago.spec.AlertChannel;
import java.util.List;
import java.util.Locale;

/// The choices in the alert section of the form. Each has a page of its own.
enum ChannelType {
  MAIL,
  WEBHOOK,
  NTFY,
  OUTSIDE;

  /// The name in message keys and ids.
  String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Whether the user has entered something that takes effect.
  boolean isFilledIn(ConnectModel model) {
    List<FormField> deciding = this == OUTSIDE ? fields() : List.of(fields().getFirst());
    return deciding.stream().anyMatch(field -> !model.text(field).get().isBlank());
  }

  boolean hasProblem(ConnectModel model) {
    return fields().stream().map(FormField::path).anyMatch(model.problems().get()::containsKey);
  }

  List<FormField> fields() {
    return switch (this) {
      case MAIL -> List.of(AlertFields.MAIL, AlertFields.BY, AlertFields.USER, AlertFields.FROM);
      case WEBHOOK -> List.of(AlertFields.WEBHOOK, AlertFields.KIND);
      case NTFY -> List.of(AlertFields.NTFY);
      case OUTSIDE -> List.of(AlertFields.ALIVE, AlertFields.WATCH, AlertFields.PROMETHEUS);
    };
  }

  /// Whether this page's test covers a channel. Monitoring another cluster sends nothing.
  boolean tests(AlertChannel channel) {
    return channel.kind().field().equals(this == OUTSIDE ? "alive" : id());
  }
}
