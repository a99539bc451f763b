package futago.ui.diagram;

import futago.ui.theme.Language;
import java.time.Duration;

/// Formats the duration of an outage as one large figure.
public final class DowntimeText {
  private static final long LARGEST_FIGURE = 999;

  private DowntimeText() {}

  /// Formats a downtime.
  ///
  /// @param measured whether it is precise; an upper bound is rounded up to whole seconds
  public static String of(long millis, boolean measured, Language language) {
    Duration time = Duration.ofMillis(millis);
    if (time.toMinutes() > LARGEST_FIGURE) {
      return language.format("slide.hours", time.toHours());
    }
    if (time.toSeconds() > LARGEST_FIGURE) {
      return language.format("slide.minutes", time.toMinutes());
    }
    return language.format(
        "slide.seconds",
        measured ? language.decimal(millis / 1000.0) : language.number(Math.ceilDiv(millis, 1000)));
  }
}
