package futago.cluster.client;

import java.util.List;
import java.util.Set;

/// The result of a probe run.
///
/// {@link Outages} defines how an outage is measured.
///
/// @param acknowledged the number of rows that the database acknowledged
/// @param lost the number of acknowledged rows that are missing; must be 0
/// @param doubtful the number of rows that were committed but not acknowledged, because the
///   response was lost
/// @param skipped the number of writes that were skipped while waiting for an earlier write
/// @param outages all outages, in order
/// @param upAtEnd whether the last row was acknowledged; if not, the last outage was still in
///   progress
/// @param slots all write attempts
public record ProbeResult(
    long acknowledged,
    long lost,
    long doubtful,
    long skipped,
    List<Outage> outages,
    boolean upAtEnd,
    List<ProbeSlot> slots) {
  public ProbeResult {
    outages = List.copyOf(outages);
    slots = List.copyOf(slots);
  }

  static ProbeResult of(List<ProbeSlot> slots, long skipped, Set<Long> present) {
    long acknowledged = slots.stream().filter(ProbeSlot::acknowledged).count();
    long lost =
        slots.stream()
            .filter(slot -> slot.acknowledged() && !present.contains(slot.number()))
            .count();
    long doubtful =
        slots.stream()
            .filter(slot -> !slot.acknowledged() && present.contains(slot.number()))
            .count();
    boolean up = !slots.isEmpty() && slots.getLast().acknowledged();
    return new ProbeResult(acknowledged, lost, doubtful, skipped, outages(slots), up, slots);
  }

  private static List<Outage> outages(List<ProbeSlot> slots) {
    var outages = new Outages();
    slots.forEach(outages::add);
    return outages.all();
  }

  /// The last outage in milliseconds, 0 if there was none.
  public long lastOutageMillis() {
    return outages.isEmpty() ? 0 : outages.getLast().millis();
  }

  /// The longest outage in milliseconds, 0 if there was none.
  public long longestOutageMillis() {
    return outages.stream().mapToLong(Outage::millis).max().orElse(0);
  }
}
