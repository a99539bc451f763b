package futago.record;

import futago.record.Disk.Mark;
import futago.record.Entry.Standing;

/// The exceptions to liveness: the only states in which a current copy and a second machine are up,
/// and the database still needs the third machine or the owner.
enum Outage {
  /// The standby has promised not to take over, and the active node is lost before it is released.
  PROMISED,
  /// The record names only the lost peer, which had not yet written alone or not yet reported the
  /// end of a resynchronization.
  PEER_IS_SOLE_HOLDER,
  /// The disk is marked as outdated, and the peer is lost before it has written alone.
  MARKED_AS_OUTDATED,
  /// The record is blank, and the peer is lost before it has filled the record or the nodes
  /// connect.
  BLANK_RECORD,
  /// The disk has every row but not the recorded stamp, after a rollback or a disk failure.
  NEWER_RECORD,
  /// The witness is down, and the disks cannot connect after a rollback or a forced claim.
  DIVERGED,
  /// The witness is down, the peer's disk has failed, and the nodes have been disconnected since.
  PEER_HAS_NO_DISK;

  boolean explains(World world, Node current, boolean witnessAnswers) {
    Standing standing = world.standingOf(current);
    if (standing == Standing.OLDER
        && current.disk.incident == Disk.Incident.CHOSEN
        && world.peerOf(current).disk.incident == Disk.Incident.ABANDONED) {
      // Nothing excuses a forced claim that has not outranked the abandoned copy.
      return false;
    }
    return switch (this) {
      case PROMISED -> witnessAnswers && current.agreement.promised && isAlone(world, current);
      case PEER_IS_SOLE_HOLDER ->
          witnessAnswers
              && !world.record.isBlank()
              && !world.record.names(current)
              && isAlone(world, current);
      case MARKED_AS_OUTDATED ->
          witnessAnswers && current.disk.mark == Mark.OUTDATED && isAlone(world, current);
      case BLANK_RECORD -> witnessAnswers && standing == Standing.BLANK && isAlone(world, current);
      case NEWER_RECORD ->
          witnessAnswers
              && standing == Standing.OLDER
              && (hasGoneBack(world, current) || !isAlone(world, current));
      case PEER_HAS_NO_DISK -> !witnessAnswers && world.peerOf(current).diskless;
      case DIVERGED -> !witnessAnswers && DrbdSteps.cannotConnect(current, world.peerOf(current));
    };
  }

  /// Whether a holder lacks a stamp that it has written itself, or is from a snapshot.
  private static boolean hasGoneBack(World world, Node node) {
    return world.record.names(node)
        && (world.record.holders() == node.bit() || node.disk.incident != Disk.Incident.NONE);
  }

  private static boolean isAlone(World world, Node node) {
    Node peer = world.peerOf(node);
    return !peer.up || DrbdSteps.cannotConnect(node, peer);
  }
}
