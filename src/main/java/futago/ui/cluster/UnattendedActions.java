package futago.ui.cluster;

import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.ui.plan.OperationState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs cluster actions without any confirmation, to restore a practice cluster. Use on the JavaFX
/// thread only.
public final class UnattendedActions {
  private final ActionModel actions;
  private boolean started;

  public UnattendedActions(ActionModel actions) {
    this.actions = actions;
    actions
        .operation()
        .state()
        .addListener((_, _, state) -> state.filter(_ -> started).ifPresent(this::follow));
  }

  /// Whether the status calls for an action.
  public boolean hasRemedy() {
    return actions.remedy().isPresent();
  }

  /// Starts the action that the status calls for, if it is possible now.
  ///
  /// @param victims the nodes whose writes a split-brain repair may discard, in order of preference
  public void remedy(List<String> victims) {
    actions.remedy().stream()
        .flatMap(offer ->
            offer.needsNodeName()
                ? victims.stream().map(node -> actions.forNode(offer, node))
                : Stream.of(offer))
        .filter(UnattendedActions::isReady)
        .findFirst()
        .ifPresent(this::start);
  }

  /// Starts a switchover, if it is possible now.
  public void switchOver() {
    Optional.of(actions.offers().get().getFirst())
        .filter(UnattendedActions::isReady)
        .ifPresent(this::start);
  }

  /// Closes the confirmation or the result of an earlier action.
  public void dismiss() {
    actions.dismiss();
  }

  private static boolean isReady(ActionOffer offer) {
    return offer.proposal() instanceof Proposal.Ready;
  }

  private void start(ActionOffer offer) {
    started = true;
    actions.select(offer, true);
  }

  private void follow(OperationState state) {
    if (state instanceof OperationState.Ended(_, OperationResult.Refused refused, _)
        && refused.stale()) {
      // A power cut during an earlier action has left its lock behind.
      actions.operation().override();
    } else if (!actions.isBusy()) {
      started = false;
      actions.dismiss();
    }
  }
}
