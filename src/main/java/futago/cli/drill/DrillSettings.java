package futago.cli.drill;

import futago.operation.drill.DrillOptions;
import java.time.Duration;
import java.util.Optional;

/// The options of `futago drill`.
///
/// @param yes whether to skip the confirmation for an ordinary drill
/// @param acceptRisk whether to skip the confirmation for a drill that puts data at risk
/// @param acceptedDifferences the amount by which the user accepts that the disks differ
/// @param stay whether to leave the database on its new node
/// @param timeout the timeout for the cluster to recover
/// @param json whether to print the results as JSON
/// @param dryRun whether to show the plans without running them
/// @param breakLock whether to break a stale lock
record DrillSettings(
    boolean yes,
    boolean acceptRisk,
    Optional<String> acceptedDifferences,
    boolean stay,
    Duration timeout,
    boolean json,
    boolean dryRun,
    boolean breakLock) {
  DrillOptions options() {
    return new DrillOptions(stay, DrillOptions.DEFAULT.writeInterval(), timeout, breakLock);
  }
}
