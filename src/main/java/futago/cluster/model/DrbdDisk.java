package futago.cluster.model;

/// The disk state of one side of a DRBD device (DRBD 8.4 user's guide, "Disk states").
public enum DrbdDisk {
  DISKLESS("Diskless"),
  ATTACHING("Attaching"),
  DETACHING("Detaching"),
  FAILED("Failed"),
  NEGOTIATING("Negotiating"),
  /// Unusable, because a resynchronization is unfinished or the disk was never synchronized.
  INCONSISTENT("Inconsistent"),
  /// Consistent, but older than the peer's.
  OUTDATED("Outdated"),
  /// The state of a peer that is not connected.
  UNKNOWN("DUnknown"),
  /// Consistent, but DRBD cannot decide whether the data is the latest until the peer connects.
  CONSISTENT("Consistent"),
  /// The latest data, as far as this node knows.
  UP_TO_DATE("UpToDate");

  private final String word;

  DrbdDisk(String word) {
    this.word = word;
  }

  /// Whether the disk holds a complete copy of the data that is not known to be old. Such a disk is
  /// UpToDate once the peer has resynchronized from it.
  public boolean canBeSyncSource() {
    return this == CONSISTENT || this == UP_TO_DATE;
  }

  /// DRBD's name for the state, such as `UpToDate`.
  @Override
  public String toString() {
    return word;
  }
}
