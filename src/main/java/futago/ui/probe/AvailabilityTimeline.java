package futago.ui.probe;

import java.util.List;

/// A snapshot of the availability timeline.
///
/// @param intervals the intervals of uptime and downtime, in order; only the last 90 seconds, or
///   everything since the last outage
/// @param untilMillis the end of the last write, relative to the start of the run
/// @param acknowledged the number of rows that the database has acknowledged
/// @param outages the number of outages, including an ongoing one
/// @param lastOutageMillis the duration of the last outage; 0 for none
/// @param longestOutageMillis the duration of the longest outage; 0 for none
/// @param down whether an outage is ongoing
public record AvailabilityTimeline(
    List<Interval> intervals,
    long untilMillis,
    long acknowledged,
    int outages,
    long lastOutageMillis,
    long longestOutageMillis,
    boolean down) {
  /// The timeline before the first write.
  static final AvailabilityTimeline EMPTY =
      new AvailabilityTimeline(List.of(), 0, 0, 0, 0, 0, false);

  public AvailabilityTimeline {
    intervals = List.copyOf(intervals);
  }

  /// An interval of continuous uptime or downtime.
  ///
  /// @param fromMillis its start, relative to the start of the run
  /// @param untilMillis its end
  /// @param available whether the database was available
  /// @param splitBrain whether it was available on both nodes
  public record Interval(long fromMillis, long untilMillis, boolean available, boolean splitBrain) {
    public Interval(long fromMillis, long untilMillis, boolean available) {
      this(fromMillis, untilMillis, available, false);
    }
  }
}
