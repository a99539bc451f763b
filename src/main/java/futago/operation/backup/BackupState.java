package futago.operation.backup;

import futago.cluster.health.BackupMessages;
import futago.cluster.model.Backups;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Target;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.platform.program.CorruptCopy;
import futago.remote.RemoteException;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.Change;
import futago.stage.backup.RestorePoint;
import futago.text.Message;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The backups of a cluster as an operation finds them. One node can be absent, because backups are
/// needed most when a node is lost.
record BackupState(ClusterContext cluster, ClusterStatus status) {
  /// Reads the state that a run has left.
  BackupState readAgain() throws InterruptedException {
    return new BackupState(cluster, cluster.status());
  }

  Backups backups() {
    return status.backups().orElseThrow();
  }

  ClusterSpec spec() {
    return cluster.spec();
  }

  /// Returns the node that has the data, or else the one that the spec designates.
  NodeSpec active() {
    return backups().activeNode().map(cluster::node).orElse(spec().firstNode());
  }

  boolean hasBothNodes() {
    return status.nodes().stream().allMatch(NodeReport::answered);
  }

  /// @throws RemoteException if there is no connection to a node
  void requireBothNodes() throws RemoteException, InterruptedException {
    for (NodeSpec node : spec().nodes()) {
      cluster.nodes().get(node.name());
    }
  }

  /// Proposes a stage. It runs without an absent standby, unless a step is meant for that node.
  Proposal.Ready ready(Stage stage, Message... announcement)
      throws RemoteException, InterruptedException {
    NodeSpec active = active();
    if (!hasBothNodes() && stage.steps().stream().noneMatch(step -> step.target() == Target.SBY)) {
      var alone = new Plan(spec(), active, List.of(stage), List.of(active));
      return Proposal.ready(alone, List.of(announcement))
          .warning(Message.of("backups.alone", alone.sby().name(), active.name()));
    }
    requireBothNodes();
    return Proposal.ready(new Plan(spec(), active, List.of(stage)), List.of(announcement));
  }

  /// Ties a confirmation to the database that the cluster has now, and to its role toward the
  /// repository.
  Proposal.Ready forThisDatabase(Proposal.Ready proposal) {
    Backups backups = backups();
    return proposal.assuming(backups.readOnly(), backups.made().isEmpty(), backups.replaced());
  }

  /// Returns the corrupt copy that an earlier restore to this target has left, if any.
  Optional<CorruptCopy> corruptCopyOf(RestorePoint point) {
    return backups().corruptCopy().filter(point::produced);
  }

  /// Describes a recovery target in the user's time zone.
  Message describe(RestorePoint point) {
    return point.target(cluster.zone());
  }

  /// Chooses the base backup for a target time; empty if there is no time or no backup covers it.
  Optional<RestorePoint> resolve(RestorePoint requested) {
    Backups backups = backups();
    if (requested.moment().isEmpty()) {
      return Optional.empty();
    }
    Instant time = requested.moment().get().toInstant();
    if (requested.label().isEmpty()) {
      return Optional.of(requested.from(backups.labelFor(time)))
          .filter(_ -> backups.canTryRestoreTo(time, requested.occurrence()));
    }
    boolean covered =
        backups.made().stream()
            .filter(backup -> backup.label().equals(requested.label().get()))
            .flatMap(backup -> backups.recoveryRanges(backup).stream())
            .anyMatch(span -> span.has(time));
    return Optional.of(requested).filter(_ -> covered || backups.readOnly());
  }

  /// After a restore has failed on a hole in the repository, offers the times that remain.
  Optional<Operation> afterFailure(String name, RestorePoint point) throws InterruptedException {
    BackupState after = readAgain();
    RestorePoint time = point.from(Optional.empty());
    boolean isLost =
        after.backups().activeNode().isPresent()
            && resolve(time).isPresent()
            && after.resolve(time).isEmpty();
    return isLost
        ? Optional.of(new Operation.Decided(name, after.unreachable(time)))
        : Optional.empty();
  }

  /// Refuses a target that cannot be resolved, and lists the possible ones.
  Proposal.Refused unreachable(RestorePoint requested) {
    Message why =
        requested
            .moment()
            .map(ZonedDateTime::toInstant)
            .map(time ->
                requested
                    .label()
                    .map(label ->
                        Message.of("backups.label-unreachable", label, BackupMessages.time(time)))
                    .orElse(BackupMessages.unreachable(backups(), time)))
            .orElse(Message.of("backups.no-target"));
    var possible = new ArrayList<>(BackupMessages.recoverySummary(backups()));
    possible.addFirst(BackupMessages.last(status.backups()));
    return new Proposal.Refused(new Finding(why, Change.joined(possible).orElseThrow()), false);
  }
}
