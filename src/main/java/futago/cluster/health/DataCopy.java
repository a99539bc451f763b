package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdRole;
import futago.cluster.model.Tone;
import futago.text.Message;

/// The usability of the data on one node.
public enum DataCopy {
  /// The database uses this copy.
  PRIMARY("cluster.copy.primary", Tone.GOOD),
  /// In sync with the peer, and the cluster could fail over to it.
  READY("cluster.copy.ready", Tone.PLAIN),
  /// It was up to date when the node was last connected to its peer.
  ALONE("cluster.copy.alone", Tone.WARN),
  /// Stale, although DRBD on the node reports UpToDate.
  OLD("cluster.copy.old", Tone.WARN),
  /// The cluster could not fail over to it now.
  NOT_READY("cluster.copy.not-ready", Tone.WARN),
  /// The disk has failed or is detached.
  LOST("cluster.copy.not-ready", Tone.BAD),
  /// DRBD is not running.
  DOWN("cluster.copy.down", Tone.WARN),
  /// Neither node reports its state.
  UNKNOWN("cluster.node.unknown", Tone.PLAIN);

  private final String key;
  private final Tone tone;

  DataCopy(String key, Tone tone) {
    this.key = key;
    this.tone = tone;
  }

  static DataCopy of(String node, DrbdDevice device, ClusterStatus status) {
    return switch (device.disk()) {
      case UP_TO_DATE -> upToDate(node, device, status);
      case DISKLESS, FAILED -> LOST;
      case INCONSISTENT, OUTDATED, CONSISTENT, NEGOTIATING, ATTACHING, DETACHING, UNKNOWN ->
          NOT_READY;
    };
  }

  private static DataCopy upToDate(String node, DrbdDevice device, ClusterStatus status) {
    if (status.isUnawareOfItsAge(node)) {
      return OLD;
    }
    if (device.role() == DrbdRole.PRIMARY) {
      return PRIMARY;
    }
    if (!device.connection().established()) {
      return ALONE;
    }
    return status.currentView().filter(view -> view.wouldMoveTo(node)).isPresent()
            && !TakeoverFindings.isUnready(node, status)
        ? READY
        : NOT_READY;
  }

  /// Whether the database uses this copy, or could do so immediately.
  boolean isUsable() {
    return this == PRIMARY || this == READY;
  }

  /// The text to display.
  public Message label() {
    return Message.of(key);
  }

  public Tone tone() {
    return tone;
  }
}
