package futago.cli.drill;

import futago.cli.plan.ConsentOptions;
import futago.operation.drill.DrillOptions;
import java.time.Duration;

/// The options of `futago drill`.
///
/// @param consent what the command line has confirmed
/// @param stay whether to leave the database on its new node
/// @param timeout the timeout for the cluster to recover
/// @param json whether to print the results as JSON
/// @param dryRun whether to show the plans without running them
/// @param breakLock whether to break a stale lock
record DrillSettings(
    ConsentOptions consent,
    boolean stay,
    Duration timeout,
    boolean json,
    boolean dryRun,
    boolean breakLock) {
  DrillOptions options() {
    return new DrillOptions(stay, DrillOptions.DEFAULT.writeInterval(), timeout, breakLock);
  }
}
