package futago.record;

/// The state of one node. A power loss keeps only the disk and the promise.
final class Node {
  /// The next step of DRBD's fence-peer handler.
  enum Handler {
    NONE,
    READ,
    /// The epoch that it has read is still the record's. Otherwise it is back at `READ`.
    SWAP,
    ALLOW
  }

  /// The next step of the active node's report. A new epoch ends the report.
  enum Report {
    READ,
    WRITE_STAMP,
    OBSERVE,
    SWAP_ALONE,
    SWAP_BOTH
  }

  final int index;
  Disk disk;
  Agreement agreement;
  boolean up;
  boolean diskless;
  boolean primary;

  /// This node's own view. DRBD notices a lost connection some time later.
  boolean connected;

  boolean peerIsDiskless;

  /// The disks have been equal since DRBD connected.
  boolean mirrored;

  Handler handler = Handler.NONE;

  /// A handler from before the last reconnection has yet to read the record.
  boolean hasStalledHandler;

  Report report = Report.READ;
  int reportedStamp = Stamps.NONE;
  boolean forced;
  boolean granted;

  /// PostgreSQL may run.
  boolean admitted;

  /// Only for the checks: it was let in before a rollback, or before the witness knew of a forced
  /// claim.
  boolean overtaken;

  /// Creates a node that is powered off.
  Node(int index, Disk disk, Agreement agreement) {
    this.index = index;
    this.disk = disk;
    this.agreement = agreement;
  }

  Node copy() {
    var copy = new Node(index, disk.copy(), agreement.copy());
    copy.up = up;
    copy.diskless = diskless;
    copy.primary = primary;
    copy.connected = connected;
    copy.peerIsDiskless = peerIsDiskless;
    copy.mirrored = mirrored;
    copy.handler = handler;
    copy.hasStalledHandler = hasStalledHandler;
    copy.report = report;
    copy.reportedStamp = reportedStamp;
    copy.forced = forced;
    copy.granted = granted;
    copy.admitted = admitted;
    copy.overtaken = overtaken;
    return copy;
  }

  Node poweredOff() {
    return new Node(index, disk.copy(), agreement.afterBoot());
  }

  int bit() {
    return 1 << index;
  }

  boolean isUpToDate() {
    return up && !diskless && disk.mark == Disk.Mark.UP_TO_DATE;
  }

  boolean hasCurrentCopy() {
    return up && !diskless && !disk.stale;
  }

  boolean isMirroring() {
    return connected && isUpToDate() && !disk.peerIsOutdated && !peerIsDiskless;
  }

  void promoteAlone() {
    primary = disk.peerIsOutdated = disk.changed = true;
  }

  void endReport() {
    report = Report.READ;
    reportedStamp = Stamps.NONE;
  }

  long pack() {
    Bits bits = agreement.addTo(disk.addTo(new Bits()));
    bits.add(up).add(diskless).add(primary).add(connected).add(peerIsDiskless).add(mirrored);
    bits.add(handler, 2).add(hasStalledHandler);
    bits.add(report, 3).addStamp(reportedStamp);
    return bits.add(forced).add(granted).add(admitted).add(overtaken).value();
  }
}
