package futago.ui.settings;

import futago.ui.settings.MailServerInput.Encryption;
import futago.ui.theme.Segments;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Locale;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Creates the fields of each type of notification channel.
record ChannelFields(Form form) {
  private static final double PORT_WIDTH = 80;
  private static final List<String> WEBHOOK_KINDS =
      List.of("Slack", "Teams", "Mattermost", "Discord", "Google Chat", "JSON");

  Node of(ChannelType type) {
    return switch (type) {
      case MAIL ->
          new VBox(
              10,
              form.field(AlertFields.MAIL),
              mailServer(),
              form.grid(List.of(50, 50), AlertFields.USER, AlertFields.FROM));
      case WEBHOOK -> new VBox(10, form.field(AlertFields.WEBHOOK), webhookKind());
      case NTFY -> form.field(AlertFields.NTFY);
      case OUTSIDE ->
          new VBox(
              10,
              form.field(AlertFields.ALIVE),
              form.field(AlertFields.WATCH),
              form.field(AlertFields.PROMETHEUS));
    };
  }

  private Node mailServer() {
    var input = new MailServerInput(form.model().text(AlertFields.BY));
    FieldView host =
        form.field(AlertFields.BY, form.language().bind(AlertFields.BY.name()), input.host());
    host.setPrefWidth(0);
    host.focusWithinProperty()
        .addListener((_, _, focused) -> {
          if (!focused) {
            input.tidyHost();
          }
        });
    VBox port = Form.part("#alert-port", form.language().bind("ui.connect.port"), input.port());
    port.setMinWidth(PORT_WIDTH);
    port.setMaxWidth(PORT_WIDTH);
    Node encryption =
        Segments.of(
            List.of(Encryption.values()),
            each -> new SimpleStringProperty(each == Encryption.TLS ? "SSL/TLS" : "STARTTLS"),
            input.encryption(),
            input.encryption()::set);
    VBox labeled =
        form.labeled("ui.alert.encryption", Widgets.styled(encryption, "#alert-encryption"));
    var row = new HBox(12, Widgets.growWidth(host), port, Widgets.noShrink(labeled));
    return new VBox(3, row, host.detachProblemLabel());
  }

  private Node webhookKind() {
    ConnectModel model = form.model();
    StringProperty url = model.text(AlertFields.WEBHOOK);
    StringProperty kind = model.text(AlertFields.KIND);
    // A different URL might be a different service, so reset the explicit kind.
    url.addListener((_, before, _) -> {
      if (!before.isBlank()) {
        kind.set("");
      }
    });
    Node kinds =
        Segments.of(
            WEBHOOK_KINDS.stream().map(ChannelFields::idOf).toList(),
            id ->
                new SimpleStringProperty(
                    WEBHOOK_KINDS.stream()
                        .filter(name -> idOf(name).equals(id))
                        .findFirst()
                        .orElseThrow()),
            Bindings.createStringBinding(this::effectiveKind, model.spec(), kind),
            kind::set);
    return Widgets.showWhen(
        form.labeled(AlertFields.KIND.name(), Widgets.styled(kinds, AlertFields.KIND.id())),
        url.isNotEmpty());
  }

  private static String idOf(String kindName) {
    return kindName.replace(" ", "").toLowerCase(Locale.ROOT);
  }

  /// Returns the kind that the user chose, or else the one that the URL implies.
  private String effectiveKind() {
    return form.model().spec().get().stream()
        .flatMap(spec -> spec.alerts().channels().stream())
        .filter(ChannelType.WEBHOOK::tests)
        .map(channel -> channel.kind().id())
        .findFirst()
        .orElse(form.model().text(AlertFields.KIND).get());
  }
}
