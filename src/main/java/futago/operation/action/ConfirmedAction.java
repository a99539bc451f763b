package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.operation.Proposal;
import futago.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/// Compares an action that the user has confirmed with the current status. A prompt can stay open
/// for minutes. In that time, a node can fail or return with newer data, the database can move, or
/// another administrator can repair the cluster.
record ConfirmedAction(ClusterSpec spec, ActionPlan.Ready confirmed) {

  /// Returns why the confirmed commands must not run in this status.
  Optional<Proposal.Refused> refusal(ClusterStatus status) {
    return switch (Planner.plan(spec, confirmed.request(), status)) {
      case ActionPlan.Refused refused ->
          Optional.of(new Proposal.Refused(refused.why(), refused.retryable()));
      case ActionPlan.Ready fresh when isEquivalent(fresh) -> Optional.empty();
      case ActionPlan.Ready _, ActionPlan.NothingToDo _ ->
          isDisruptive() ? Optional.of(Proposal.refused("operation.changed")) : Optional.empty();
    };
  }

  /// Whether the action interrupts clients, ends the redundancy or discards data. The others have
  /// to work on a cluster whose state keeps changing, such as one with a full disk.
  private boolean isDisruptive() {
    return switch (confirmed.request()) {
      case ActionRequest.Switchover _,
          ActionRequest.Standby _,
          ActionRequest.Repair _,
          ActionRequest.ServeOldData _ ->
          true;
      case ActionRequest.Online _,
          ActionRequest.Cleanup _,
          ActionRequest.Maintenance _,
          ActionRequest.Reconnect _,
          ActionRequest.MakeRoom _ ->
          false;
    };
  }

  /// Ignores details that change constantly, such as the age of the data.
  private boolean isEquivalent(ActionPlan.Ready fresh) {
    return fresh.expectation().key().equals(confirmed.expectation().key())
        && stepsOf(fresh).equals(stepsOf(confirmed))
        && fresh.groupWillBeOn().equals(confirmed.groupWillBeOn())
        && confirmed.differences().covers(fresh.differences());
  }

  private static List<String> stepsOf(ActionPlan.Ready action) {
    return action.work().stream().map(ActionPlan.Work::step).toList();
  }
}
