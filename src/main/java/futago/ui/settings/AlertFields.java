package futago.ui.settings;

import futago.spec.WebhookUrl;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The form's alert fields. A URL field shows only the non-secret part; the full URL is held here
/// until the cluster is opened.
final class AlertFields {
  static final FormField MAIL = entry("mail", "ui.alert.mail", "ui.alert.mail.prompt");
  static final FormField BY = entry("by", "ui.alert.by", "ui.alert.by.prompt");
  static final FormField USER = entry("user", "ui.alert.user", "ui.alert.user.prompt");
  static final FormField FROM = entry("from", "ui.alert.from", "ui.alert.from.prompt");
  static final FormField WEBHOOK = entry("webhook", "ui.alert.webhook", "ui.alert.paste");
  static final FormField KIND = entry("kind", "ui.alert.kind", "");
  static final FormField NTFY = entry("ntfy", "ui.alert.ntfy", "ui.alert.paste");
  static final FormField ALIVE = entry("alive", "ui.alert.alive", "ui.alert.paste");
  static final FormField WATCH = entry("watch", "ui.alert.watch", "ui.alert.watch.prompt");
  static final FormField LANGUAGE = text("language", "ui.alert.language", "");
  static final FormField PROMETHEUS =
      text("prometheus", "ui.alert.prometheus", "ui.alert.prometheus.prompt");

  static final List<FormField> ALL =
      List.of(MAIL, BY, USER, FROM, WEBHOOK, KIND, NTFY, ALIVE, WATCH, PROMETHEUS, LANGUAGE);

  private final Map<FormField, String> fullUrls = new HashMap<>();

  private static FormField entry(String field, String name, String prompt) {
    return text("alerts." + field, name, prompt);
  }

  private static FormField text(String path, String name, String prompt) {
    return new FormField(path, FormField.Kind.TEXT, "", name, prompt);
  }

  /// Parses the input as a URL; empty if the field is not a URL field.
  static Optional<WebhookUrl> address(FormField field, String typed) {
    return List.of(WEBHOOK, NTFY, ALIVE).contains(field)
        ? WebhookUrl.parse(typed, field.equals(NTFY))
        : Optional.empty();
  }

  /// Returns the input without its secret part, and remembers the full URL.
  String mask(FormField field, String typed) {
    Optional<WebhookUrl> fullUrl = address(field, typed).filter(it -> it.secretUrl().isPresent());
    fullUrl.ifPresent(_ -> fullUrls.put(field, typed));
    return fullUrl.map(WebhookUrl::redacted).orElse(typed);
  }

  /// Returns the full URL behind the masked text, or the text itself if it was edited.
  String unmask(FormField field, String shown) {
    String fullUrl = fullUrls.getOrDefault(field, shown);
    return address(field, fullUrl).filter(it -> it.redacted().equals(shown)).isPresent()
        ? fullUrl
        : shown;
  }

  /// Forgets the full URLs when another cluster is loaded.
  void clear() {
    fullUrls.clear();
  }
}
