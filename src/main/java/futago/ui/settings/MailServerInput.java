package futago.ui.settings;

import futago.text.AsciiNormalizer;
import futago.ui.theme.Value;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The parts of a mail server's URL. Editing a part rewrites the URL, and loading a URL fills in
/// the parts. The host part also accepts a whole URL.
final class MailServerInput {
  private static final Pattern URL =
      Pattern.compile("(?is)(?:(?<scheme>smtps?)://)?(?<host>.*?)(?::(?<port>[0-9]+))?/?");
  private static final String IPV6 = "[0-9A-Fa-f]*(:[0-9A-Fa-f.]*){2,}";

  /// How the connection to the server is encrypted.
  enum Encryption {
    STARTTLS("smtp", "587"),
    TLS("smtps", "465");

    private final String scheme;
    private final String usualPort;

    Encryption(String scheme, String usualPort) {
      this.scheme = scheme;
      this.usualPort = usualPort;
    }

    private static Encryption ofScheme(String scheme) {
      return scheme.toLowerCase(Locale.ROOT).equals(TLS.scheme) ? TLS : STARTTLS;
    }

    /// Returns the encryption that a well-known port implies.
    private static Optional<Encryption> ofPort(String port) {
      return switch (port) {
        case "25", "587" -> Optional.of(STARTTLS);
        case "465" -> Optional.of(TLS);
        default -> Optional.empty();
      };
    }
  }

  private final StringProperty url;
  private final StringProperty host = new SimpleStringProperty("");
  private final StringProperty port = new SimpleStringProperty("");
  private final Value<Encryption> encryption = new Value<>(Encryption.STARTTLS);
  private boolean updating;

  MailServerInput(StringProperty url) {
    this.url = url;
    url.subscribe(_ -> exclusively(this::split));
    host.addListener((_, _, _) -> edit(() -> adopt(typedHost())));
    port.addListener((_, _, _) -> edit(this::followPort));
    encryption.addListener((_, _, _) -> edit(this::followEncryption));
  }

  StringProperty host() {
    return host;
  }

  /// The port; empty for 25, or for 465 with TLS.
  StringProperty port() {
    return port;
  }

  Value<Encryption> encryption() {
    return encryption;
  }

  /// Removes the scheme and the port from the host part, once the user has finished typing.
  void tidyHost() {
    exclusively(() -> host.set(typedHost().group("host")));
  }

  private void exclusively(Runnable update) {
    if (!updating) {
      updating = true;
      update.run();
      updating = false;
    }
  }

  private void edit(Runnable adjustOtherParts) {
    exclusively(() -> {
      adjustOtherParts.run();
      join();
    });
  }

  private Matcher typedHost() {
    String typed = AsciiNormalizer.text(host.get());
    return parse(typed.matches(IPV6) ? "[" + typed + "]" : typed);
  }

  private static Matcher parse(String text) {
    Matcher parts = URL.matcher(text);
    if (!parts.matches()) {
      throw new IllegalStateException("the pattern matches any text");
    }
    return parts;
  }

  /// Takes over the scheme and the port, if the text has them.
  private void adopt(Matcher parts) {
    Optional<String> scheme = Optional.ofNullable(parts.group("scheme"));
    Optional<String> number = Optional.ofNullable(parts.group("port"));
    scheme.map(Encryption::ofScheme).ifPresent(encryption::set);
    if (scheme.isPresent() || number.isPresent()) {
      port.set(number.orElse(""));
      followPort();
    }
  }

  private void followPort() {
    Encryption.ofPort(AsciiNormalizer.text(port.get())).ifPresent(encryption::set);
  }

  private void followEncryption() {
    if (Encryption.ofPort(AsciiNormalizer.text(port.get())).isPresent()) {
      port.set(encryption.get().usualPort);
    }
  }

  private void split() {
    Matcher parts = parse(url.get().strip());
    encryption.set(Encryption.STARTTLS);
    port.set(url.get().isBlank() ? Encryption.STARTTLS.usualPort : "");
    host.set(parts.group("host"));
    adopt(parts);
    // A stored URL is shown as it is, even if its port is unusual for its scheme.
    if ("smtps".equalsIgnoreCase(parts.group("scheme"))) {
      encryption.set(Encryption.TLS);
    }
  }

  private void join() {
    String name = typedHost().group("host");
    String number = AsciiNormalizer.text(port.get());
    url.set(
        name.isEmpty()
            ? ""
            : encryption.get().scheme + "://" + name + (number.isEmpty() ? "" : ":" + number));
  }
}
