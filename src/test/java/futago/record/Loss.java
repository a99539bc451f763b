package futago.record;

import futago.record.Disk.Incident;
import futago.record.Entry.Standing;

/// The exceptions to safety: the only ways in which a stale copy can acknowledge a write.
enum Loss {
  /// A disk fails and works again after a reboot, before its node has stored a promise and before
  /// the active node's next report.
  UNRECORDED_DISK_FAILURE,
  /// The connection ends after the active node has marked the standby as outdated, but before the
  /// standby has, and the standby takes over before the active node's next report.
  ONE_SIDED_MARK,
  /// A stale node connects to a peer whose disk has failed, and the record does not say otherwise.
  DISKLESS_PEER,
  /// A node is restored from a snapshot that is not older than the last report.
  SNAPSHOT_SINCE_LAST_REPORT,
  /// Neither disk is current after a rollback, and the nodes connect while no record can be read.
  NO_CURRENT_COPY_AND_NO_RECORD,
  /// A node is restored with its memory from a time when it wrote alone, or it has leave while the
  /// witness is down.
  RESUMED_WITH_PERMISSION,
  /// A node is restored with its memory, and connects to a stale peer before it reads the record.
  RESUMED_BESIDE_STALE_PEER,
  /// The witness is restored from a snapshot, and a stale node starts before the next report.
  RESTORED_RECORD,
  /// The abandoned copy serves while the witness does not know of the forced claim.
  UNREPORTED_FORCED_CLAIM,
  /// The abandoned copy was already let in when the witness learned of the forced claim, and has
  /// not read the record since.
  ABANDONED_COPY_STILL_RUNNING;

  boolean explains(World world, Node stale) {
    Incident incident = stale.disk.incident;
    boolean isOlder = world.standingOf(stale) == Standing.OLDER;
    return switch (this) {
      case UNRECORDED_DISK_FAILURE -> incident == Incident.FAILED;
      case ONE_SIDED_MARK -> incident == Incident.ONE_SIDED_MARK;
      case DISKLESS_PEER -> incident == Incident.MET_DISKLESS_PEER;
      case SNAPSHOT_SINCE_LAST_REPORT -> incident == Incident.RECENT_SNAPSHOT;
      case NO_CURRENT_COPY_AND_NO_RECORD ->
          incident == Incident.OLD_SNAPSHOT
              && world.peerOf(stale).disk.stale
              && (world.record.isBlank() || (isOlder && world.witnessIsUnreliable));
      case RESUMED_WITH_PERMISSION ->
          incident == Incident.RESUMED
              || (incident == Incident.OLD_SNAPSHOT
                  && stale.overtaken
                  && world.peerOf(stale).agreement.promised);
      case RESUMED_BESIDE_STALE_PEER ->
          incident == Incident.OLD_SNAPSHOT && stale.overtaken && world.link;
      case RESTORED_RECORD -> incident == Incident.RECORD_RESTORED;
      case UNREPORTED_FORCED_CLAIM -> incident == Incident.ABANDONED && !isOlder;
      case ABANDONED_COPY_STILL_RUNNING ->
          incident == Incident.ABANDONED && isOlder && stale.overtaken;
    };
  }
}
