package futago.ui.cluster;

import futago.operation.OperationResult;
import futago.operation.action.ActionPlan;
import java.time.Instant;

/// The state of the action that the user has selected.
sealed interface ActionState {
  /// The selected action.
  ActionOffer offer();

  /// The action cannot run; the offer gives the reason.
  record Impossible(ActionOffer offer) implements ActionState {}

  /// The plan is shown and awaits confirmation.
  record Confirming(ActionOffer offer, ActionPlan.Ready plan) implements ActionState {}

  /// The action discards data, so the user must type the name of the affected node.
  record AwaitingNodeName(ActionOffer offer) implements ActionState {}

  /// The action is running.
  ///
  /// @param since the start time
  record Running(ActionOffer offer, ActionPlan.Ready plan, Instant since) implements ActionState {}

  /// The action has finished.
  record Ended(ActionOffer offer, OperationResult result) implements ActionState {}
}
