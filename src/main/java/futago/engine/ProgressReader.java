package futago.engine;

import futago.platform.Completion;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses progress percentages from command output.
final class ProgressReader {
  /// Matches apt with `APT::Status-Fd`: `pmstatus:PACKAGE:PERCENT:TEXT` or
  /// `dlstatus:NUMBER:PERCENT:TEXT`. The package name can have an `:ARCH` suffix.
  private static final Pattern APT =
      Pattern.compile("(?:pmstatus|dlstatus):.*?:(\\d+(?:\\.\\d+)?):.*");

  /// Matches `done:50.40` in the output of `drbdsetup status`.
  private static final Pattern DRBDSETUP = Pattern.compile("\\bdone:(\\d+(?:\\.\\d+)?)");

  /// Matches `progress:PERCENT`, which any of Futago's node programs can print.
  private static final Pattern OWN = Pattern.compile("progress:(\\d+)");

  /// Matches `(516/1024)M` in `/proc/drbd`.
  private static final Pattern REMAINING = Pattern.compile("% \\(\\d+/\\d+\\)[KM]");

  private ProgressReader() {}

  /// Whether a line is machine-readable progress that need not be displayed.
  static boolean isMachineReadable(String line) {
    return line.startsWith("pmstatus:")
        || line.startsWith("dlstatus:")
        || OWN.matcher(line).matches();
  }

  /// Returns the progress that a line or a complete output reports, if any.
  static Optional<Completion> read(String text) {
    Matcher status = (text.startsWith("progress:") ? OWN : APT).matcher(text);
    if (isMachineReadable(text) && status.matches()) {
      return Optional.of(new Completion(percent(status), Optional.empty()));
    }
    Matcher drbdsetup = DRBDSETUP.matcher(text);
    return Completion.ofDrbd(text)
        .or(() ->
            drbdsetup.find()
                ? Optional.of(new Completion(percent(drbdsetup), Optional.empty()))
                : Optional.empty());
  }

  /// Returns the line in which DRBD shows the progress of a synchronization.
  static Optional<String> synchronization(String text) {
    return text.lines()
        .filter(line -> line.contains("sync'ed:") || DRBDSETUP.matcher(line).find())
        .map(String::strip)
        .findFirst();
  }

  private static double percent(Matcher matcher) {
    return Math.clamp(Double.parseDouble(matcher.group(1)), 0, 100);
  }

  /// Returns a text that changes whenever the work advances. On a large disk, DRBD's percentage can
  /// stay the same for many minutes, and its estimate of the time also changes during a stall.
  static Optional<String> position(String text) {
    Matcher remaining = REMAINING.matcher(text);
    return read(text)
        .map(progress -> progress.percent() + (remaining.find() ? remaining.group() : ""));
  }
}
