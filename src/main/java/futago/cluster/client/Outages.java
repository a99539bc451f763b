package futago.cluster.client;

import java.util.ArrayList;
import java.util.List;

/// Derives outages from a sequence of write attempts. An outage lasts from the last acknowledged
/// row before it to the first one after it, so its length is never underestimated.
public final class Outages {
  private final List<Outage> over = new ArrayList<>();
  private long lastGood;
  private long end;
  private boolean inOutage;
  private boolean refused;

  /// Adds the next write attempt.
  public void add(ProbeSlot slot) {
    inOutage |= !slot.isGreen();
    refused |= slot.isRefused();
    end = slot.endMillis();
    if (slot.acknowledged()) {
      if (inOutage) {
        over.add(now());
      }
      inOutage = false;
      refused = false;
      lastGood = end;
    }
  }

  /// Whether an outage is in progress.
  public boolean inOutage() {
    return inOutage;
  }

  /// All outages, in order. An outage in progress is counted up to the last attempt.
  public List<Outage> all() {
    var all = new ArrayList<>(over);
    if (inOutage) {
      all.add(now());
    }
    return all;
  }

  private Outage now() {
    return new Outage(lastGood, end - lastGood, refused);
  }
}
