package futago.ui.probe;

import futago.ui.theme.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Builds the availability timeline from status polls. An outage counts from the last poll that saw
/// the database running, so its duration is an upper bound. Periods of unknown status are gaps.
public final class PolledOutages {

  /// Enough for the last outage and a day of gaps after it.
  private static final int KEPT = 500;

  private final Duration maxPollGap;
  private final Value<AvailabilityTimeline> shown = new Value<>(AvailabilityTimeline.EMPTY);
  private final List<AvailabilityTimeline.Interval> intervals = new ArrayList<>();
  private Optional<Instant> first = Optional.empty();
  private String node = "";
  private long served;
  private boolean gap;
  private boolean out;

  /// @param maxPollGap the longest interval between two polls that is not treated as a gap
  public PolledOutages(Duration maxPollGap) {
    this.maxPollGap = maxPollGap;
  }

  /// The latest snapshot; empty until the database has been seen running.
  public ReadOnlyObjectProperty<AvailabilityTimeline> shown() {
    return shown;
  }

  Optional<Instant> lastOutageStart() {
    return intervals.reversed().stream()
        .filter(each -> !each.available())
        .findFirst()
        .map(outage -> first.orElseThrow().plusMillis(outage.fromMillis()));
  }

  /// Whether the last poll could not determine the status.
  boolean isUnknown() {
    return gap && first.isPresent();
  }

  /// Records that a node reports running the database.
  public void runs(String on, Instant when) {
    if (first.isEmpty()) {
      first = Optional.of(when);
    }
    long now = millis(when);
    if (out || (!node.isEmpty() && !on.equals(node))) {
      addInterval(now, false, false);
    } else if (!gap && now - served <= maxPollGap.toMillis()) {
      addInterval(now, true, false);
    }
    node = on;
    served = now;
    out = false;
    gap = false;
    show(now);
  }

  /// Records that the database runs on neither node.
  public void down(Instant when) {
    if (first.isPresent()) {
      out = true;
      addInterval(millis(when), false, false);
      show(millis(when));
    }
  }

  /// Records that the status is unknown.
  public void unknown(Instant when) {
    gap = true;
    if (first.isPresent()) {
      show(millis(when));
    }
  }

  /// Records a possible split brain. Whichever node serves afterward, the change does not count as
  /// an outage.
  public void splitBrain(Instant when) {
    node = "";
    if (first.isPresent()) {
      long now = millis(when);
      if (out || now - served <= maxPollGap.toMillis()) {
        addInterval(now, !out, !out);
      }
      served = now;
      out = false;
      gap = false;
      show(now);
    }
  }

  /// Takes over everything that another instance has recorded.
  public void continueFrom(PolledOutages earlier) {
    intervals.clear();
    intervals.addAll(earlier.intervals);
    first = earlier.first;
    node = earlier.node;
    served = earlier.served;
    gap = earlier.gap;
    out = earlier.out;
    shown.set(earlier.shown.get());
  }

  public void clear() {
    continueFrom(new PolledOutages(maxPollGap));
  }

  private long millis(Instant when) {
    return Math.max(
        shown.get().untilMillis(), Duration.between(first.orElseThrow(), when).toMillis());
  }

  private void addInterval(long until, boolean good, boolean splitBrain) {
    boolean goesOn =
        !intervals.isEmpty()
            && intervals.getLast().available() == good
            && intervals.getLast().splitBrain() == splitBrain
            && intervals.getLast().untilMillis() >= served;
    long from = goesOn ? intervals.removeLast().fromMillis() : served;
    intervals.add(new AvailabilityTimeline.Interval(from, until, good, splitBrain));
    if (intervals.size() > KEPT) {
      intervals.removeFirst();
    }
  }

  private void show(long now) {
    List<Long> outages =
        intervals.stream()
            .filter(each -> !each.available())
            .map(each -> each.untilMillis() - each.fromMillis())
            .toList();
    shown.set(
        new AvailabilityTimeline(
            intervals,
            now,
            0,
            outages.size(),
            outages.isEmpty() ? 0 : outages.getLast(),
            outages.stream().reduce(0L, Math::max),
            out));
  }
}
