package futago.ui.probe;

import futago.ui.probe.AvailabilityTimeline.Interval;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.Duration;
import javafx.beans.value.ObservableValue;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// Draws the last minute of the availability timeline, or everything since the last outage. Uptime
/// is green; downtime is red and also half as tall, for color-blind users.
public final class TimelineView extends Pane {
  private static final Duration SPAN = Duration.ofMinutes(1);
  private static final double HEIGHT = 18;

  private final ObservableValue<AvailabilityTimeline> shown;

  public TimelineView(ObservableValue<AvailabilityTimeline> shown, Language language) {
    this.shown = shown;
    Widgets.styled(this, "#probe-strip", "probe-strip");
    setMinHeight(HEIGHT);
    setPrefHeight(HEIGHT);
    setMaxHeight(HEIGHT);
    setMinWidth(60);
    setAccessibleRole(AccessibleRole.TEXT);
    shown.addListener((_, _, _) -> draw());
    accessibleTextProperty()
        .bind(
            language.bindKey(
                () -> shown.getValue().down() ? "ui.probe.strip.out" : "ui.probe.strip.served",
                shown));
    draw();
  }

  private void draw() {
    var intervals = shown.getValue().intervals();
    while (getChildren().size() > intervals.size()) {
      getChildren().removeLast();
    }
    while (getChildren().size() < intervals.size()) {
      getChildren().add(Widgets.styled(new Region(), "probe-bar"));
    }
    for (int each = 0; each < intervals.size(); each++) {
      boolean served = intervals.get(each).available();
      Widgets.toggleStyle(getChildren().get(each), "served", served);
      Widgets.toggleStyle(getChildren().get(each), "out", !served);
      Widgets.toggleStyle(getChildren().get(each), "split", intervals.get(each).splitBrain());
    }
    requestLayout();
  }

  /// The time from the left edge to the right edge, which is now.
  static Duration span(AvailabilityTimeline timeline) {
    long sinceLastOutage =
        timeline.intervals().stream()
            .filter(each -> !each.available())
            .reduce((_, last) -> last)
            .map(last -> timeline.untilMillis() - last.fromMillis())
            .orElse(0L);
    return Duration.ofMillis(Math.max(SPAN.toMillis(), sinceLastOutage));
  }

  @Override
  protected void layoutChildren() {
    AvailabilityTimeline timeline = shown.getValue();
    long span = span(timeline).toMillis();
    long begin = timeline.untilMillis() - span;
    double scale = getWidth() / span;
    for (int each = 0; each < getChildren().size(); each++) {
      Interval interval = timeline.intervals().get(each);
      double from = Math.max(0, (interval.fromMillis() - begin) * scale);
      double until = Math.max(from, (interval.untilMillis() - begin) * scale);
      double height = interval.available() ? getHeight() : getHeight() / 2;
      // Draw outages in front, so that the next interval cannot cover a short one.
      getChildren().get(each).setViewOrder(interval.available() ? 0 : -1);
      // A minimum width keeps even the shortest outage visible.
      double width = until <= 0 ? 0 : Math.max(interval.available() ? 1 : 3, until - from);
      getChildren().get(each).resizeRelocate(from, getHeight() - height, width, height);
    }
  }
}
