package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.operation.Proposal;
import futago.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/// Compares an action that the user has confirmed with the current status. A prompt can stay open
/// for minutes. In that time, a node can fail or return with newer data, the database can move, or
/// another administrator can repair the cluster.
record ConfirmedAction(ClusterSpec spec, PlannedAction confirmed) {

  /// Returns why the confirmed commands must not run in this status.
  Optional<Proposal.Refused> refusal(ClusterStatus status) {
    try {
      PlannedAction fresh = Planner.plan(spec, confirmed.request(), status);
      return isEquivalent(fresh) ? Optional.empty() : refusalOfChange();
    } catch (ActionRefusedException e) {
      return e.refusal().or(this::refusalOfChange);
    }
  }

  private Optional<Proposal.Refused> refusalOfChange() {
    return isDisruptive() ? Optional.of(Proposal.refused("operation.changed")) : Optional.empty();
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
  private boolean isEquivalent(PlannedAction fresh) {
    return fresh.expectation().key().equals(confirmed.expectation().key())
        && stepsOf(fresh).equals(stepsOf(confirmed))
        && fresh.groupWillBeOn().equals(confirmed.groupWillBeOn())
        && confirmed.differences().covers(fresh.differences());
  }

  private static List<String> stepsOf(PlannedAction action) {
    return action.work().stream().map(PlannedAction.Work::step).toList();
  }
}
