package futago.operation.action;

import futago.cluster.health.VersionNotice;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeCondition;
import futago.engine.Guard;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.spec.ClusterSpec;
import java.time.Duration;
import java.util.Optional;

/// Makes the preconditions of the cluster actions available to other operations.
public final class ActionGuards {
  private ActionGuards() {}

  /// Returns why an action would be refused in this status; empty if it is possible or unnecessary.
  /// The caller must also consider the {@link DiskDifferences}, which the user can accept.
  public static Optional<Proposal.Refused> refusal(
      ClusterContext cluster, ActionRequest request, ClusterStatus status) {
    return new ActionOperation(request).propose(cluster, status) instanceof Proposal.Refused refused
        ? Optional.of(refused)
        : Optional.empty();
  }

  /// Returns why the database could not switch over to the target, or by default to the standby.
  public static Optional<Proposal.Refused> againstSwitchover(
      ClusterSpec spec, Optional<String> target, ClusterStatus status) {
    return new Preconditions(spec, status).checkSwitchover(target);
  }

  /// Returns why no node is running the whole resource group under Pacemaker's control.
  public static Optional<Proposal.Refused> withoutActiveNode(
      ClusterSpec spec, ClusterStatus status) {
    var preconditions = new Preconditions(spec, status);
    return preconditions.checkRunning().or(preconditions::checkActiveNode);
  }

  /// Returns a refusal if a later Futago has configured the nodes.
  public static Optional<Proposal.Refused> againstDowngrade(ClusterStatus status) {
    return VersionNotice.ofNewerCluster(status).map(why -> new Proposal.Refused(why, false));
  }

  /// Whether Pacemaker can be expected to run the database soon, for example during a failover.
  public static boolean expectsDatabase(ClusterStatus status) {
    return status
        .pacemaker()
        .filter(_ -> status.oldData().isEmpty())
        .filter(view -> view.quorum() && !view.maintenanceMode())
        .filter(view ->
            view.nodes().stream().anyMatch(node -> node.condition() == NodeCondition.ONLINE))
        .filter(view ->
            view.failedActions().stream().noneMatch(failed -> failed.operation().equals("start")))
        .filter(Preconditions::mayBeStarting)
        .isPresent();
  }

  /// Creates a guard that lets a step start only if the action would not be refused.
  ///
  /// @param accepted the differences between the disks that the user has accepted
  /// @param timeout how long to wait for a retryable refusal to clear
  public static Guard allowing(
      ClusterContext cluster, ActionRequest request, DiskDifferences accepted, Duration timeout) {
    return cluster.refusingGuard(
        timeout,
        status -> refusal(cluster, request, status).or(() -> accepted.refusalIfExceeded(status)));
  }
}
