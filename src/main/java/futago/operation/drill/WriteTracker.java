package futago.operation.drill;

import futago.cluster.client.ProbeSlot;

/// Tracks from the latest writes whether the client is being served. One thread updates it and
/// another reads it.
final class WriteTracker {
  private boolean out;
  private boolean served = true;
  private int written;

  /// Resets the outage flag and the row count.
  synchronized void mark() {
    out = false;
    written = 0;
  }

  synchronized void row(ProbeSlot slot) {
    served = slot.acknowledged();
    out |= !served;
    written += served ? 1 : 0;
  }

  /// Whether the last row was acknowledged.
  synchronized boolean served() {
    return served;
  }

  /// How many rows were acknowledged since the mark.
  synchronized int written() {
    return written;
  }

  /// Whether the client has had an outage since the mark and can write again.
  synchronized boolean servedAgain() {
    return out && served;
  }
}
