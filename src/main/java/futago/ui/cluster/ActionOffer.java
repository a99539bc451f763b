package futago.ui.cluster;

import futago.cluster.model.NextStep;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.text.Message;
import java.util.List;

/// A cluster action as presented to the user, available or not.
///
/// @param id identifies the action, also in tests
/// @param label the text of the button
/// @param proposal what the request would do in the last polled status
record ActionOffer(String id, Message label, ActionRequest request, Proposal proposal) {
  /// Whether the action can run now.
  boolean isPossible() {
    return proposal.runnable().isPresent();
  }

  /// The step of a remedy that this action takes.
  NextStep step() {
    return switch (request) {
      case ActionRequest.Repair _ -> NextStep.COMPARE;
      case ActionRequest.MakeRoom _ -> NextStep.MAKE_ROOM;
      case ActionRequest.Online _ -> NextStep.BRING_ONLINE;
      case ActionRequest.Maintenance it when !it.on() -> NextStep.END_MAINTENANCE;
      case ActionRequest.Reconnect _ -> NextStep.RECONNECT;
      case ActionRequest.Cleanup _ -> NextStep.CLEAN_UP;
      default -> NextStep.NONE;
    };
  }

  /// Whether the action discards data, so that the user must type the name of the affected node.
  boolean needsNodeName() {
    return request instanceof ActionRequest.Repair || request instanceof ActionRequest.ServeOldData;
  }

  /// Returns why the action cannot run, in one or two messages; empty if it can.
  List<Message> obstacle() {
    return switch (proposal) {
      case Proposal.Ready _, Proposal.Overridable _ -> List.of();
      case Proposal.NothingToDo nothing -> List.of(nothing.message());
      case Proposal.Refused refused -> List.of(refused.why().what(), refused.why().remedy());
    };
  }
}
