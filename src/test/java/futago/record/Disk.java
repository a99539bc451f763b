package futago.record;

/// A data disk with DRBD's metadata, and what the checks know about its contents.
final class Disk {
  /// `Consistent` counts as `UP_TO_DATE`. Both need the handler for a promotion without the peer.
  enum Mark {
    UP_TO_DATE,
    OUTDATED,
    INCONSISTENT
  }

  /// An event that the protocol has not caught up with. Only the checks read it.
  enum Incident {
    NONE,
    FAILED,
    ONE_SIDED_MARK,
    MET_DISKLESS_PEER,
    RECENT_SNAPSHOT,
    OLD_SNAPSHOT,
    RESUMED,
    RECORD_RESTORED,
    CHOSEN,
    ABANDONED
  }

  Mark mark = Mark.UP_TO_DATE;
  boolean peerIsOutdated;

  /// It has been writable without the peer since the disks were last equal.
  boolean changed;

  /// It is from a snapshot, and the disks have exchanged data since. futago-rollback detects that.
  boolean superseded;

  /// It lacks an acknowledged write.
  boolean stale;

  Incident incident = Incident.NONE;
  int stamp;

  Disk copy() {
    var copy = new Disk();
    copy.mark = mark;
    copy.peerIsOutdated = peerIsOutdated;
    copy.changed = changed;
    copy.superseded = superseded;
    copy.stale = stale;
    copy.incident = incident;
    copy.stamp = stamp;
    return copy;
  }

  void markAsIncomplete() {
    mark = Mark.INCONSISTENT;
    peerIsOutdated = changed = superseded = false;
    stale = true;
    incident = Incident.NONE;
    stamp = Stamps.NONE;
  }

  Bits addTo(Bits bits) {
    bits.add(mark, 2).add(peerIsOutdated).add(changed).add(superseded).add(stale);
    return bits.add(incident, 4).addStamp(stamp);
  }
}
