package futago.operation.drill;

import java.time.Duration;

/// The options for running a drill.
///
/// @param stay whether to leave the database on its new node instead of switching it back
/// @param writeInterval the interval between the client's writes
/// @param timeout the timeout for the cluster to react to the fault, and again for it to become
///   healthy
/// @param breakLock whether to break the lock of a run that has stopped refreshing it
public record DrillOptions(
    boolean stay, Duration writeInterval, Duration timeout, boolean breakLock) {
  /// The defaults: one row every 100 ms, and the database is switched back. The timeout is long
  /// because a busy emulated node takes minutes to boot.
  public static final DrillOptions DEFAULT =
      new DrillOptions(false, Duration.ofMillis(100), Duration.ofMinutes(15));

  /// Creates options that break no lock.
  public DrillOptions(boolean stay, Duration writeInterval, Duration timeout) {
    this(stay, writeInterval, timeout, false);
  }

  /// Returns a copy that breaks a stale lock.
  public DrillOptions breakingLock() {
    return new DrillOptions(stay, writeInterval, timeout, true);
  }
}
