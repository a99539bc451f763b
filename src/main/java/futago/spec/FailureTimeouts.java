package futago.spec;

/// The timeouts that follow from the pause that a cluster tolerates.
///
/// @param pauseSeconds how long a node can be silent before its peer gives it up
public record FailureTimeouts(int pauseSeconds) {
  /// For physical servers and for practice.
  public static final FailureTimeouts DEFAULT = new FailureTimeouts(3);

  /// Snapshots, backups and live migration pause a virtual machine for seconds.
  public static final FailureTimeouts VIRTUAL_MACHINES = new FailureTimeouts(10);

  /// How long DRBD waits for a peer whose disk hangs.
  private static final int HUNG_DISK_TENTHS = 175;

  /// Corosync's `token`. Its `consensus` adds the remaining half second.
  public int tokenMillis() {
    return pauseSeconds * 1000 - 500;
  }

  /// How long a new membership can take, including the witness's decision and Pacemaker's election.
  public int membershipSeconds() {
    return pauseSeconds + 27;
  }

  /// DRBD's `ping-int`. A standby lets up to two intervals pass before it sends a ping.
  public int drbdPingSeconds() {
    return Math.max(1, 6 - pauseSeconds);
  }

  /// DRBD's `ping-timeout`. A promotion restarts this timer, so a long one must expire before
  /// Corosync's.
  public int drbdPingTimeoutTenths() {
    return pauseSeconds * 10 - 25;
  }

  /// DRBD's `timeout`. Its expiry also restarts the ping timer, so it must be the longer one.
  public int drbdTimeoutTenths() {
    return pauseSeconds * 10 - 5;
  }

  /// DRBD's `ko-count`.
  public int drbdKoCount() {
    return Math.max(2, Math.ceilDiv(HUNG_DISK_TENTHS, drbdTimeoutTenths()));
  }

  /// A node gives the witness up after 1 to 2 heartbeats, and the witness a node after 0.5 to 1.5.
  /// A failover waits for that, so the longest wait ends with the pause, to the nearest second.
  public int witnessHeartbeatSeconds() {
    return Math.round(pauseSeconds / 1.5f);
  }

  /// SBD's watchdog timeout, which must outlast a tolerated pause and the election that follows a
  /// failure.
  public int watchdogSeconds() {
    return Math.max(pauseSeconds, VIRTUAL_MACHINES.pauseSeconds) + 10;
  }

  /// The witness's `sync_timeout` in a cluster with SBD, which distrusts one that exceeds its own
  /// timeout.
  public int witnessSyncSeconds() {
    return watchdogSeconds() - 5;
  }

  /// How long Pacemaker waits for a node's watchdog: twice its timeout, as Pacemaker's manual
  /// advises.
  public int watchdogWaitSeconds() {
    return 2 * watchdogSeconds();
  }
}
