package futago.stage.backup;

import futago.command.FileScripts;
import futago.command.Secret;
import futago.text.AsciiNormalizer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/// The backup encryption key. It must be easy to type from paper, so it uses Crockford's Base32:
/// case is ignored, O equals 0, and I and L equal 1.
public final class BackupKey {
  private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

  private BackupKey() {}

  /// Generates a random 140-bit key.
  public static Secret generate() {
    var key = new StringBuilder();
    for (byte each : Secret.random(28).reveal()) {
      key.append(ALPHABET.charAt(each & 31));
    }
    return Secret.of(key.toString());
  }

  /// Normalizes a typed key; empty if the input is not a valid key.
  public static Optional<Secret> read(Secret typed) {
    String key =
        AsciiNormalizer.text(new String(typed.reveal(), StandardCharsets.UTF_8))
            .toUpperCase(Locale.ROOT)
            .replaceAll("[\\s-]", "")
            .replace('O', '0')
            .replaceAll("[IL]", "1");
    return key.matches("[0-9A-Z]{24,128}") ? Optional.of(Secret.of(key)) : Optional.empty();
  }

  /// Returns a name for the key that does not reveal it.
  static String id(Secret key) {
    return FileScripts.digest("futago key " + new String(key.reveal(), StandardCharsets.UTF_8))
        .substring(0, 8);
  }

  /// Formats the key in groups of four characters.
  public static String formatForDisplay(Secret key) {
    return new String(key.reveal(), StandardCharsets.UTF_8).replaceAll("(.{4})(?=.)", "$1-");
  }
}
