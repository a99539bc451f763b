package futago.slide;

import futago.command.Run;
import futago.text.Message;
import futago.text.Texts;
import java.time.Duration;

/// Formats durations compactly: `45 s`, `2 min`, `1 min 30 s`, `1 h 5 min`.
public final class Durations {
  private Durations() {}

  /// Formats a localized duration. The precision is a tenth of a second below ten seconds, a second
  /// below one hour, and otherwise a minute.
  public static String format(Duration duration, Texts texts) {
    long seconds = duration.plusMillis(500).toSeconds();
    if (duration.toMillis() < 9950 && duration.toMillisPart() != 0) {
      long tenths = (duration.toMillis() + 50) / 100;
      return format(texts, "slide.seconds", tenths / 10 + "." + tenths % 10);
    }
    if (seconds < 60) {
      return format(texts, "slide.seconds", seconds);
    }
    if (seconds < 3600) {
      return pair(texts, "slide.minutes", seconds / 60, "slide.seconds", seconds % 60);
    }
    return pair(texts, "slide.hours", seconds / 3600, "slide.minutes", seconds % 3600 / 60);
  }

  /// Formats how long a wait can last.
  public static String formatLimit(Duration timeout, Texts texts) {
    return texts.format(
        timeout.equals(Run.NO_DEADLINE)
            ? Message.of("slide.wait.progress")
            : Message.of("slide.wait.at-most", format(timeout, texts)));
  }

  private static String pair(Texts texts, String key, long value, String restKey, long rest) {
    String whole = format(texts, key, value);
    return rest == 0 ? whole : whole + " " + format(texts, restKey, rest);
  }

  private static String format(Texts texts, String key, Object value) {
    return texts.format(Message.of(key, value.toString()));
  }
}
