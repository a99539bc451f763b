package futago.ui.cluster;

import futago.command.Action;
import futago.engine.Plan;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.ui.plan.PlanViews;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.WeakChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Asks whose data is discarded after a split brain, or which node is to serve stale data. The
/// answer is typed, because a click is made too easily.
final class NodeNamePrompt extends VBox {
  private static final double COMMANDS_HEIGHT = 160;

  private final ActionModel model;
  private final Language language;

  private final Label network = Widgets.wrappingLabel("", "#repair-network");
  private final CheckBox save = Widgets.styled(new CheckBox(), "#repair-save");
  private final TextField name = Widgets.styled(new TextField(), "#repair-name");
  private final VBox expectation = new VBox();
  private final VBox what = new VBox(8);
  private final Button yes;
  private final ChangeListener<Object> onChange = (_, _, _) -> update();

  /// The commands on display. They are redrawn only if they change, so that a selection survives.
  private List<Action> shown = List.of();

  /// @param offer the selected action
  NodeNamePrompt(ActionModel model, ActionOffer offer, Language language) {
    super(8);
    this.model = model;
    this.language = language;

    boolean repairs = offer.request() instanceof ActionRequest.Repair;
    String asked = repairs ? "ui.cluster.action.name" : "ui.cluster.action.serve-name";
    this.yes =
        Widgets.button(
            language.bind(repairs ? "ui.cluster.action.discard" : "ui.cluster.action.serve"),
            this::confirm,
            "#action-yes",
            "danger");
    name.setAccessibleText(language.format(asked));
    name.textProperty().addListener(onChange);
    name.setOnAction(_ -> confirm());

    if (repairs) {
      getChildren()
          .addAll(
              network,
              Widgets.wrappingLabel(language.format("ui.cluster.repair.compare")),
              savingStep());
    }
    // Scroll the consequences so that the prompt stays visible.
    ScrollPane consequences =
        Widgets.readingPane(
            new VBox(8, expectation, what), language.bind("ui.cluster.action.details"));
    consequences.setPrefHeight(COMMANDS_HEIGHT);
    getChildren()
        .addAll(
            Widgets.wrappingLabel(language.format(asked)), name, Widgets.growHeight(consequences));
    model.offers().addListener(new WeakChangeListener<>(onChange));
    update();
  }

  private Region savingStep() {
    if (!model.canSave()) {
      return Widgets.wrappingLabel(language.format("ui.cluster.repair.no-save"));
    }
    save.setText(language.format("ui.cluster.repair.save"));
    save.setWrapText(true);
    save.setMinHeight(USE_PREF_SIZE);
    save.setSelected(true);
    save.selectedProperty().addListener(onChange);
    return save;
  }

  /// The confirm button.
  Button yes() {
    return yes;
  }

  void focus() {
    name.requestFocus();
  }

  private void update() {

    network.setText(
        language.format(
            model.isPartitioned() ? "ui.cluster.repair.reconnect" : "ui.cluster.repair.connected"));
    Widgets.toggleStyle(network, "check-warn", model.isPartitioned());
    String node = name.getText().strip();
    Optional<ActionOffer> offer = model.offerFor(node, save.isSelected());
    Optional<Proposal.Ready> ready = offer.flatMap(each -> each.proposal().runnable());
    yes.setDisable(ready.isEmpty());
    expectation.getChildren().clear();
    offer
        .map(ActionOffer::obstacle)
        .orElse(List.of())
        .forEach(line ->
            expectation
                .getChildren()
                .add(Widgets.wrappingLabel(language.format(line), "check-warn")));
    ready
        .map(Proposal.Ready::announcement)
        .orElse(List.of())
        .forEach(
            line -> expectation.getChildren().add(Widgets.wrappingLabel(language.format(line))));
    Optional<Plan> plan = ready.map(Proposal.Ready::plan);
    List<Action> commands = plan.map(Plan::actions).orElse(List.of());
    if (!commands.equals(shown)) {
      shown = commands;
      what.getChildren()
          .setAll(plan.map(each -> PlanViews.commands(each, language)).stream().toList());
    }
  }

  private void confirm() {
    model.confirmFor(name.getText().strip(), save.isSelected());
  }
}
