package futago.cluster.client;

import java.time.Duration;

/// A period in which the database was unavailable to a client, or responded slowly.
///
/// @param fromMillis when the last row before the outage was acknowledged, relative to the start of
///   the run
/// @param millis the duration, up to the acknowledgment that ended the outage
/// @param refused whether a write was rejected, as opposed to all writes being slow or timing out
public record Outage(long fromMillis, long millis, boolean refused) {
  /// Whether a client that tolerates occasional slow responses would count this as an outage.
  ///
  /// @param slow the longest response time that the client tolerates
  public boolean counts(Duration slow) {
    return refused || millis > slow.toMillis();
  }
}
