package futago.operation.action;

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
      ClusterSpec spec, ActionRequest request, ClusterStatus status) {
    try {
      Planner.plan(spec, request, status);
      return Optional.empty();
    } catch (ActionRefusedException e) {
      return e.refusal();
    }
  }

  /// Returns why no node is running the whole resource group under Pacemaker's control.
  public static Optional<Proposal.Refused> withoutActiveNode(
      ClusterSpec spec, ClusterStatus status) {
    var preconditions = new Preconditions(spec, status);
    try {
      preconditions.requireActiveNode(preconditions.requireRunning());
      return Optional.empty();
    } catch (ActionRefusedException e) {
      return e.refusal();
    }
  }

  /// Whether Pacemaker can be expected to run the database soon, for example during a failover.
  public static boolean expectsDatabase(ClusterStatus status) {
    return status
        .pacemaker()
        .filter(_ -> status.oldData().isEmpty())
        .filter(view -> view.quorum() && !view.maintenanceMode())
        .filter(
            view ->
                view.nodes().stream().anyMatch(node -> node.condition() == NodeCondition.ONLINE))
        .filter(
            view ->
                view.failedActions().stream()
                    .noneMatch(failed -> failed.operation().equals("start")))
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
        status ->
            refusal(cluster.spec(), request, status).or(() -> accepted.refusalIfExceeded(status)));
  }
}
