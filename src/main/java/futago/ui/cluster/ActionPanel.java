package futago.ui.cluster;

import futago.operation.OperationResult;
import futago.ui.plan.OperationPanel;
import futago.ui.plan.OperationState;
import futago.ui.theme.Language;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/// Shows the selected action next to the cluster diagram, so that the diagram stays visible.
final class ActionPanel extends OperationPanel {
  private final ActionModel model;
  private final Language language;
  private final boolean isPractice;

  ActionPanel(ActionModel model, boolean isPractice, Language language) {
    super("action", Detail.COMMANDS, model.operation(), language);
    this.model = model;
    this.isPractice = isPractice;
    this.language = language;
    follow(this::update, model.operation().state(), model.awaitingNodeName());
  }

  @Override
  protected boolean runsOnEnter() {
    return isPractice;
  }

  /// Whether the panel shows only that the action has succeeded.
  ObservableValue<Boolean> isBrief() {
    return model
        .operation()
        .state()
        .map(state ->
            state.orElse(null) instanceof OperationState.Ended(_, OperationResult.Done done, _)
                && done.report().isEmpty());
  }

  /// Whether an action is selected.
  boolean isOpen() {
    return model.hasSelection();
  }

  /// Whether the panel needs the entire side column.
  boolean needsFullHeight() {
    return model.awaitingNodeName().get().isPresent()
        || (model.operation().state().get().orElse(null)
                instanceof OperationState.Ended(_, OperationResult.Done done, _)
            && !done.report().isEmpty());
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
    Optional<OperationState> state = model.operation().state().get();
    Optional<ActionOffer> unnamed = model.awaitingNodeName().get();
    if (state.isPresent() || unnamed.isEmpty()) {
      show(state);
      return;
    }
    var prompt = new NodeNamePrompt(model, unnamed.get(), language);
    showForm(unnamed.get().label(), prompt, prompt.yes(), model::dismiss);
    prompt.focus();
  }
}
