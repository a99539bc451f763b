package futago.operation.replace;

import futago.cluster.model.Finding;
import futago.spec.NodeSpec;
import futago.stage.Change;
import futago.stage.PlanInput;
import futago.stage.Replacement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds what rules out a replacement before any step is checked.
///
/// @param newDiskBytes the size of the new host's disk; empty if it does not exist, which the
///   disk's own step reports
record Obstacles(PlanInput input, Survivor survivor, Optional<Long> newDiskBytes) {
  /// The new node might need these, and `apply` cannot add them once the old node has failed.
  private static final List<String> SOFTWARE_FIELDS =
      List.of("postgresql.locale", "postgresql.extensions");

  /// Returns every obstacle; empty if the replacement can start or continue.
  List<Finding> all() {
    Replacement replacement = input.hosts().replacement().orElseThrow();
    return Stream.of(
            Optional.of(Finding.of("replacement.host-in-use", replacement.newcomer().name()))
                .filter(_ -> replacement.progress() == Replacement.Progress.HOST_IN_USE),
            otherChanges(replacement),
            new WitnessMove(input).backupsLeftBehind(),
            smallDisk(replacement),
            // If the old node is not running, nothing can be repaired, and the user is only warned.
            survivor
                .divergenceFrom(replacement)
                .filter(_ -> ReplacementPlan.retiresOldNode(replacement, survivor)),
            // Once the old node is gone, the survivor might need the new node to regain quorum.
            survivor
                .obstacleToLeaving(input.spec(), replacement)
                .filter(_ -> !replacement.hasReached(Replacement.Progress.DETACHED)))
        .flatMap(Optional::stream)
        .toList();
  }

  /// Other changes can need a restart, and the plan would apply only some of them.
  private Optional<Finding> otherChanges(Replacement replacement) {
    NodeSpec newcomer = replacement.newcomer();
    // A running old node would keep using the old witness.
    boolean witnessCanMove = !ReplacementPlan.retiresOldNode(replacement, survivor);
    String own = "nodes[%d].".formatted(input.spec().nodes().indexOf(newcomer));
    return input.changes().all().stream()
        .map(Change::field)
        .filter(field -> !field.startsWith(own) && !SOFTWARE_FIELDS.contains(field))
        .filter(field -> !(witnessCanMove && new WitnessMove(input).includes(field)))
        .reduce((one, other) -> one + ", " + other)
        .map(fields -> Finding.of("replacement.other-changes", fields, newcomer.name()));
  }

  private Optional<Finding> smallDisk(Replacement replacement) {
    return newDiskBytes
        .filter(bytes -> bytes < survivor.diskBytes())
        .map(bytes ->
            Finding.of(
                "replacement.small-disk",
                replacement.newcomer().name(),
                bytes,
                replacement.survivor().name(),
                survivor.diskBytes()));
  }
}
