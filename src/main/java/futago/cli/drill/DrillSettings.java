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
record DrillSettings(
    boolean yes,
    boolean acceptRisk,
    Optional<String> acceptedDifferences,
    boolean stay,
    Duration timeout,
    boolean json) {
  DrillOptions options() {
    DrillOptions options = DrillOptions.DEFAULT.withTimeout(timeout);
    return stay ? options.staying() : options;
  }
}
