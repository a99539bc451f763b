package futago.ui.cluster;

import futago.operation.action.ActionPlan;
import futago.operation.action.ActionRequest;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// A cluster action as presented to the user, available or not.
///
/// @param id identifies the action, also in tests
/// @param label the text of the button
/// @param request the request to plan
/// @param plan the resulting plan; empty without a current cluster status
record ActionOffer(String id, Message label, ActionRequest request, Optional<ActionPlan> plan) {
  /// Whether the action can run now.
  boolean isPossible() {
    return plan.filter(ActionPlan.Ready.class::isInstance).isPresent();
  }

  /// Returns why the action cannot run, in one or two messages; empty if it can.
  List<Message> obstacle() {
    if (plan.isEmpty()) {
      return List.of(Message.of("ui.cluster.action.not-read"));
    }
    return switch (plan.get()) {
      case ActionPlan.Ready _ -> List.of();
      case ActionPlan.NothingToDo nothing -> List.of(nothing.message());
      case ActionPlan.Refused refused -> List.of(refused.why().what(), refused.why().remedy());
    };
  }
}
