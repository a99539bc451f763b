package futago.ui.cluster;

import futago.operation.OperationResult;
import futago.operation.action.ActionPlan;
import futago.ui.plan.OperationControls;
import futago.ui.plan.OperationPanel;
import futago.ui.plan.OperationState;
import futago.ui.plan.PlanViews;
import futago.ui.theme.Language;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Shows the selected action next to the cluster diagram, so that the diagram stays visible.
final class ActionPanel extends OperationPanel {
  private final ActionModel model;
  private final Language language;

  ActionPanel(ActionModel model, Language language) {
    super("action", Detail.COMMANDS, new Controls(model), model.worker(), language);
    this.model = model;
    this.language = language;
    follow(this::update, model.state());
  }

  /// Whether an action is selected.
  boolean isOpen() {
    return model.state().get().isPresent();
  }

  /// Whether the panel needs the entire side column.
  boolean needsFullHeight() {
    return switch (model.state().get().orElse(null)) {
      case ActionState.AwaitingNodeName _ -> true;
      case ActionState.Ended(_, OperationResult.Done done) -> !done.report().isEmpty();
      case null, default -> false;
    };
  }

  /// Closes the panel, unless an action is running.
  void dismiss() {
    model.dismiss();
  }

  /// Stops the running action, or closes the panel.
  ///
  /// @return whether the panel was open
  boolean cancel() {
    boolean wasOpen = isOpen();
    model.stop();
    model.dismiss();
    return wasOpen;
  }

  private void update() {
    switch (model.state().get().orElse(null)) {
      case null -> show(Optional.empty());
      case ActionState.Impossible(ActionOffer offer) ->
          showState(new OperationState.Impossible(offer.label(), offer.obstacle()));
      case ActionState.Confirming(ActionOffer offer, ActionPlan.Ready plan) ->
          showState(new OperationState.Confirming(offer.label(), model.proposal(plan)));
      case ActionState.AwaitingNodeName(ActionOffer offer) -> {
        var prompt =
            new NodeNamePrompt(
                model,
                offer,
                language,
                plan -> PlanViews.commands(model.proposal(plan).plan(), language));
        showForm(offer.label(), prompt, prompt.yes());
        prompt.focus();
      }
      case ActionState.Running(ActionOffer offer, ActionPlan.Ready plan, Instant since) ->
          showState(new OperationState.Running(offer.label(), model.proposal(plan).plan(), since));
      case ActionState.Ended(ActionOffer offer, OperationResult result) ->
          showState(new OperationState.Ended(offer.label(), result, List.of()));
    }
  }

  private void showState(OperationState state) {
    show(Optional.of(state));
  }

  private record Controls(ActionModel model) implements OperationControls {
    @Override
    public void confirm() {
      model.confirm();
    }

    @Override
    public void dismiss() {
      model.dismiss();
    }

    @Override
    public void stop() {
      model.stop();
    }

    @Override
    public void override() {
      model.breakLock();
    }
  }
}
