package futago.operation.drill;

import java.time.Duration;

/// The options for running a drill.
///
/// @param stay whether to leave the database on its new node instead of switching it back
/// @param writeInterval the interval between the client's writes
/// @param timeout the timeout for the cluster to react to the fault, and again for it to become
///   healthy
public record DrillOptions(boolean stay, Duration writeInterval, Duration timeout) {
  /// The defaults: one row every 100 ms, and the database is switched back. The timeout is long
  /// because a busy emulated node takes minutes to boot.
  public static final DrillOptions DEFAULT =
      new DrillOptions(false, Duration.ofMillis(100), Duration.ofMinutes(15));

  /// Returns a copy that leaves the database on its new node.
  public DrillOptions staying() {
    return new DrillOptions(true, writeInterval, timeout);
  }

  /// Returns a copy with a different timeout.
  public DrillOptions withTimeout(Duration longest) {
    return new DrillOptions(stay, writeInterval, longest);
  }
}
