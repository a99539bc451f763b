package futago.ui.probe;

import futago.cluster.client.Outage;
import futago.cluster.client.Outages;
import futago.cluster.client.ProbeSlot;
import futago.ui.probe.AvailabilityTimeline.Interval;
import futago.ui.theme.Value;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Builds the availability timeline from a test client's writes, which can arrive on any thread at
/// any rate. At most one task is queued on the JavaFX thread, and it publishes the latest state.
public final class TimelineModel {
  /// Older intervals are dropped, except for the last outage and everything after it.
  private static final Duration KEPT = Duration.ofSeconds(90);

  private final Executor fxExecutor;
  private final Value<AvailabilityTimeline> shown = new Value<>(AvailabilityTimeline.EMPTY);

  // The following fields are guarded by this object's lock.
  private final Deque<Interval> intervals = new ArrayDeque<>();
  private Outages outages = new Outages();
  private long acknowledged;
  private long until;
  private boolean waiting;

  /// @param fxExecutor schedules a task on the JavaFX thread
  public TimelineModel(Executor fxExecutor) {
    this.fxExecutor = fxExecutor;
  }

  /// The latest snapshot, updated on the JavaFX thread.
  public ReadOnlyObjectProperty<AvailabilityTimeline> shown() {
    return shown;
  }

  public void clear() {
    synchronized (this) {
      intervals.clear();
      outages = new Outages();
      acknowledged = 0;
      until = 0;
    }
    schedulePublish();
  }

  /// Records a write attempt, successful or not.
  public void row(ProbeSlot slot) {
    synchronized (this) {
      outages.add(slot);
      if (slot.acknowledged()) {
        acknowledged++;
      }
      addInterval(slot);
    }
    schedulePublish();
  }

  private void addInterval(ProbeSlot slot) {
    long from = until;
    until = slot.endMillis();
    Interval last = intervals.peekLast();
    if (last != null && last.available() == slot.isGreen()) {
      intervals.removeLast();
      from = last.fromMillis();
    }
    intervals.addLast(new Interval(from, until, slot.isGreen()));
    while (intervals.getFirst().untilMillis() < until - KEPT.toMillis()
        && (intervals.getFirst().available()
            || intervals.stream().skip(1).anyMatch(each -> !each.available()))) {
      intervals.removeFirst();
    }
  }

  private void schedulePublish() {
    synchronized (this) {
      if (waiting) {
        return;
      }
      waiting = true;
    }
    fxExecutor.execute(() -> shown.set(newest()));
  }

  private synchronized AvailabilityTimeline newest() {
    waiting = false;
    List<Outage> all = outages.all();
    return new AvailabilityTimeline(
        new ArrayList<>(intervals),
        until,
        acknowledged,
        all.size(),
        all.isEmpty() ? 0 : all.getLast().millis(),
        all.stream().mapToLong(Outage::millis).max().orElse(0),
        outages.inOutage());
  }
}
