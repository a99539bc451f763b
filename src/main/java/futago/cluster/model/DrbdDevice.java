package futago.cluster.model;

import futago.platform.Completion;
import java.util.Optional;

/// A DRBD device as one node sees it.
///
/// @param connection how it is connected to the peer
/// @param role this node's
/// @param peerRole the peer's
/// @param disk this node's
/// @param peerDisk the peer's
/// @param resync how far a synchronisation or a verification is, while there is one
/// @param outOfSyncKib KiB that are known to differ between the nodes
public record DrbdDevice(
    DrbdConnection connection,
    DrbdRole role,
    DrbdRole peerRole,
    DrbdDisk disk,
    DrbdDisk peerDisk,
    Optional<Completion> resync,
    long outOfSyncKib) {
  /// The same as the other node sees it, while both are connected and at rest.
  public DrbdDevice fromTheOtherSide() {
    return new DrbdDevice(connection, peerRole, role, peerDisk, disk, resync, outOfSyncKib);
  }

  /// Whether DRBD has detached this node's disk, as it does after an I/O error.
  public boolean hasLostDisk() {
    return disk == DrbdDisk.DISKLESS || disk == DrbdDisk.FAILED;
  }

  /// Whether both nodes have the same data, and talk to each other.
  public boolean isSameOnBoth() {
    return connection.established()
        && disk == DrbdDisk.UP_TO_DATE
        && peerDisk == DrbdDisk.UP_TO_DATE;
  }
}
