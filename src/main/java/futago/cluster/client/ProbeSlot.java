package futago.cluster.client;

/// One attempt to write a row.
///
/// @param number the row's number, starting at 1
/// @param atMillis when the attempt began, relative to the start of the run
/// @param tookMillis the time until the write was acknowledged or failed
/// @param acknowledged whether the database acknowledged the row
public record ProbeSlot(long number, long atMillis, long tookMillis, boolean acknowledged) {
  /// A write that takes at least this long counts as an outage.
  static final long SLOW_MILLIS = 1_000;

  /// The timeout for a write.
  static final long TIMEOUT_MILLIS = 3_000;

  /// Whether the write was acknowledged quickly enough for the database to count as available.
  public boolean isGreen() {
    return acknowledged && tookMillis < SLOW_MILLIS;
  }

  /// Whether the write failed before the timeout, because the server was unreachable or rejected
  /// it.
  public boolean isRefused() {
    return !acknowledged && tookMillis < TIMEOUT_MILLIS;
  }

  /// When the attempt ended, relative to the start of the run.
  public long endMillis() {
    return atMillis + tookMillis;
  }
}
