package futago.operation.build;

import futago.engine.StepId;
import futago.engine.Withheld;
import futago.stage.Change;
import java.util.Optional;
import java.util.Set;

/// What `apply` can do to a running cluster that stops the database or removes a part of the
/// cluster. Removing backups or alerts is not listed, because it needs a typed confirmation.
final class Disruptions {
  /// The work that shows in no changed field, such as a restart that an earlier run has left.
  static final Withheld FOUND_BY_CHECKS =
      new Withheld(
          Set.of(StepId.of("pacemaker.no-switches"), StepId.of("alert.no-exporters")),
          Set.of(
              "stage.missing.corosync-restart",
              "stage.missing.heartbeat-restart",
              "stage.missing.restart-for-interface",
              "stage.missing.restart",
              "backups.restart"));

  private Disruptions() {}

  static boolean includes(Change change) {
    return switch (change.impact()) {
      case RESTART, OUTAGE -> true;
      case NONE -> removesPart(change);
      case IMPOSSIBLE -> false;
    };
  }

  private static boolean removesPart(Change change) {
    return switch (change.field().replaceFirst("\\[\\d]", "")) {
      case "witness.address", "nodes.fencing.agent", "nodes.replication.address", "drbd.tunnel" ->
          change.after().isEmpty();
      case "failover.watchdog" -> change.after().equals(Optional.of("false"));
      default -> false;
    };
  }
}
