package futago.platform.program;

import futago.text.Message;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A failure that the scripts in `installer-resources/offsite` report as `[CODE] DETAILS`.
public record OffsiteError(String code, String details) {
  static final Set<String> CODES =
      Set.of(
          "login",
          "host-key",
          "full",
          "no-disk",
          "several-disks",
          "no-room",
          "no-backup",
          "no-copy",
          "wrong-key",
          "incomplete",
          "other");

  private static final String PREFIX = "futago-offsite: ";
  private static final Pattern CODED = Pattern.compile("\\[([a-z-]+)] ?(.*)");

  /// Classifies one error.
  public static OffsiteError of(String text) {
    Matcher coded = CODED.matcher(text);
    return coded.matches() && CODES.contains(coded.group(1))
        ? new OffsiteError(coded.group(1), coded.group(2))
        : new OffsiteError("other", text);
  }

  /// Finds the last error in a script's standard error.
  public static Optional<OffsiteError> in(String standardError) {
    return standardError
        .lines()
        .filter(line -> line.startsWith(PREFIX))
        .reduce((_, last) -> last)
        .map(line -> of(line.substring(PREFIX.length())));
  }

  public Message problem() {
    return Message.of("offsite.error." + code, details);
  }

  public Message remedy() {
    return Message.of("offsite.error." + code + ".cure", details);
  }

  /// Describes both the problem and the remedy.
  public Message withRemedy() {
    return Message.of("change.sentences", problem(), remedy());
  }
}
