package futago.engine;

import futago.platform.Completion;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds in what commands print how far they are.
final class ProgressReader {
  /// apt with `APT::Status-Fd`: `pmstatus:PACKAGE:PERCENT:TEXT`, `dlstatus:NUMBER:PERCENT:TEXT`. A
  /// package's name may bring its architecture along, after a colon.
  private static final Pattern APT =
      Pattern.compile("(?:pmstatus|dlstatus):.*?:(\\d+(?:\\.\\d+)?):.*");

  /// `drbdsetup status`: `done:50.40`.
  private static final Pattern DRBDSETUP = Pattern.compile("\\bdone:(\\d+(?:\\.\\d+)?)");

  /// The program for backups.
  private static final Pattern BACKUP = Pattern.compile("progress:(\\d+)");

  private ProgressReader() {}

  /// Whether a line is there for programs alone and need not be shown.
  static boolean onlyForPrograms(String line) {
    return line.startsWith("pmstatus:")
        || line.startsWith("dlstatus:")
        || BACKUP.matcher(line).matches();
  }

  /// The progress that a line, or a whole output, tells.
  static Optional<Completion> read(String text) {
    Matcher told = (text.startsWith("progress:") ? BACKUP : APT).matcher(text);
    if (onlyForPrograms(text) && told.matches()) {
      return Optional.of(new Completion(percent(told), Optional.empty()));
    }
    Matcher drbdsetup = DRBDSETUP.matcher(text);
    return Completion.ofDrbd(text)
        .or(
            () ->
                drbdsetup.find()
                    ? Optional.of(new Completion(percent(drbdsetup), Optional.empty()))
                    : Optional.empty());
  }

  private static double percent(Matcher matcher) {
    return Math.clamp(Double.parseDouble(matcher.group(1)), 0, 100);
  }
}
