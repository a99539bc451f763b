package futago.spec;

import futago.command.Secret;
import futago.text.Plain;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The address of a webhook, a topic or a check. Who knows it can post there, so all of it but its
/// server is a secret.
///
/// @param open such as `https://hooks.slack.com/...`
/// @param whole empty where it was written so
public record WebAddress(String open, Optional<Secret> whole) {
  static final String HOST = "(?:[A-Za-z0-9_][A-Za-z0-9_.-]{0,252}|\\[[0-9A-Fa-f:.]{2,45}])";

  private static final Pattern FORM =
      Pattern.compile(
          "(?:(?<scheme>(?i:https?))://)?(?<login>[!-~&&[^/@]]+@)?(?<host>"
              + HOST
              + ")(?::(?<port>[0-9]{1,5}))?(?<rest>[/?][!-~]{0,2000})?");

  /// What a text names, if anything.
  ///
  /// @param topic whether a single word is a topic on ntfy's own server, as its client has it
  public static Optional<WebAddress> parse(String typed, boolean topic) {
    String text = Plain.text(typed.replace("…", "...")).replaceFirst("^<(.*)>$", "$1");
    Matcher parts = FORM.matcher(topic && text.matches("[\\w-]+") ? "ntfy.sh/" + text : text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String host = parts.group("host").toLowerCase(Locale.ROOT);
    Optional<String> scheme = Optional.ofNullable(parts.group("scheme"));
    Optional<String> login = Optional.ofNullable(parts.group("login"));
    Optional<Integer> port = Optional.ofNullable(parts.group("port")).map(Integer::valueOf);
    // A word alone, or a mail address, is more likely a mistake than a server.
    if ((scheme.isEmpty() && (login.isPresent() || !host.contains(".")))
        || port.filter(number -> !IntRange.PORT.contains(number)).isPresent()) {
      return Optional.empty();
    }
    String start = scheme.orElse("https").toLowerCase(Locale.ROOT) + "://";
    String server = host + port.map(number -> ":" + number).orElse("");
    String rest = Optional.ofNullable(parts.group("rest")).orElse("");
    return Optional.of(
        new WebAddress(
            start + server + "/...",
            rest.equals("/...")
                ? Optional.empty()
                : Optional.of(Secret.of(start + login.orElse("") + server + rest))));
  }
}
