package futago.stage.backup;

import futago.command.Secret;
import futago.text.Plain;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/// The key that backups are encrypted with. It has to come back from paper: Crockford's Base32,
/// where small and capital letters are the same, and so are O and 0, and I, L and 1.
public final class BackupKey {
  private static final String LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

  private BackupKey() {}

  /// A new one, of 140 bits.
  public static Secret fresh() {
    var key = new StringBuilder();
    for (byte each : Secret.random(28).reveal()) {
      key.append(LETTERS.charAt(each & 31));
    }
    return Secret.of(key.toString());
  }

  /// The key that is meant by what was typed; empty if that cannot be one.
  public static Optional<Secret> read(Secret typed) {
    String key =
        Plain.text(new String(typed.reveal(), StandardCharsets.UTF_8))
            .toUpperCase(Locale.ROOT)
            .replaceAll("[\\s-]", "")
            .replace('O', '0')
            .replaceAll("[IL]", "1");
    return key.matches("[0-9A-Z]{24,128}") ? Optional.of(Secret.of(key)) : Optional.empty();
  }

  /// In groups of four, for the one time that it is shown.
  public static String forPaper(Secret key) {
    return new String(key.reveal(), StandardCharsets.UTF_8).replaceAll("(.{4})(?=.)", "$1-");
  }
}
