package futago.record;

/// What can happen to a cluster. Switchovers, restarts and delays of any length are always
/// possible.
enum Fault {
  POWER_LOSS,
  BLACKOUT,
  LINK_CUT,
  /// The standby's DRBD stops in an orderly way.
  STANDBY_STOP,
  /// The connection ends in the middle of such a stop, or just as a resynchronization finishes.
  CUT_DURING_STATE_CHANGE,
  /// The witness, or the path from either node to it, fails and returns any number of times.
  WITNESS_AWAY,
  /// Anything can happen between the steps of a report, and its request can arrive late.
  SLOW_REPORT,
  /// A handler is still running after DRBD has reconnected.
  STALLED_HANDLER,
  /// The disk of a Secondary fails. It works again after a reboot.
  DISK_FAILURE,
  BLANK_WITNESS,
  REPLACED_NODE,
  FORCED_CLAIM,
  DISK_ROLLBACK,
  MEMORY_ROLLBACK,
  WITNESS_ROLLBACK
}
