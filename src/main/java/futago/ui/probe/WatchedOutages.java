package futago.ui.probe;

import futago.ui.look.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;

/// When the database was there and when not, as far as looking at the nodes tells. An outage counts
/// from the last look at which it ran, so it was that long at most. Where nobody could tell, the
/// strip has a gap.
public final class WatchedOutages {

  /// Enough for the last outage and a day of gaps after it.
  private static final int KEPT = 500;

  private final Duration fresh;
  private final Value<Strip> shown = new Value<>(Strip.EMPTY);
  private final List<Strip.Stretch> stretches = new ArrayList<>();
  private Optional<Instant> first = Optional.empty();
  private String node = "";
  private long served;
  private boolean gap;
  private boolean out;

  /// @param fresh of a longer time between two looks nothing is known
  public WatchedOutages(Duration fresh) {
    this.fresh = fresh;
  }

  /// What is to be shown; empty until the database has been seen.
  public ReadOnlyObjectProperty<Strip> shown() {
    return shown;
  }

  /// Whether nobody could tell at the last look.
  boolean isUnknown() {
    return gap && first.isPresent();
  }

  /// That node says that it runs the database.
  public void runs(String on, Instant when) {
    if (first.isEmpty()) {
      first = Optional.of(when);
    }
    long now = millis(when);
    if (out || (!node.isEmpty() && !on.equals(node))) {
      stretch(now, false);
    } else if (!gap && now - served <= fresh.toMillis()) {
      stretch(now, true);
    }
    node = on;
    served = now;
    out = false;
    gap = false;
    show(now);
  }

  /// The cluster says that it runs nowhere.
  public void down(Instant when) {
    if (first.isPresent()) {
      out = true;
      stretch(millis(when), false);
      show(millis(when));
    }
  }

  /// Nobody can tell.
  public void unknown(Instant when) {
    gap = true;
    if (first.isPresent()) {
      show(millis(when));
    }
  }

  /// Both may run it: whichever does so afterwards need not have been down.
  public void twice(Instant when) {
    node = "";
    unknown(when);
  }

  private long millis(Instant when) {
    return Math.max(
        shown.get().untilMillis(), Duration.between(first.orElseThrow(), when).toMillis());
  }

  private void stretch(long until, boolean good) {
    boolean goesOn =
        !stretches.isEmpty()
            && stretches.getLast().served() == good
            && stretches.getLast().untilMillis() >= served;
    long from = goesOn ? stretches.removeLast().fromMillis() : served;
    stretches.add(new Strip.Stretch(from, until, good));
    if (stretches.size() > KEPT) {
      stretches.removeFirst();
    }
  }

  private void show(long now) {
    List<Long> outages =
        stretches.stream()
            .filter(each -> !each.served())
            .map(each -> each.untilMillis() - each.fromMillis())
            .toList();
    shown.set(
        new Strip(
            stretches,
            now,
            0,
            outages.size(),
            outages.isEmpty() ? 0 : outages.getLast(),
            outages.stream().reduce(0L, Math::max),
            out));
  }
}
