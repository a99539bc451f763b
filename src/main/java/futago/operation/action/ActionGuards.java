package futago.operation.action;

import futago.cluster.model.ClusterStatus;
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
    return Planner.plan(spec, request, status) instanceof ActionPlan.Refused refused
        ? Optional.of(new Proposal.Refused(refused.why(), refused.retryable()))
        : Optional.empty();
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
