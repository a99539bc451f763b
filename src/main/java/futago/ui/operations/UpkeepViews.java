package futago.ui.operations;

import futago.spec.ClusterSpec;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationPanel;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.nio.file.Path;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// The contents of the upkeep cards, each with its buttons and the panel of its operation.
public final class UpkeepViews {
  private final UpkeepModel model;
  private final Language language;
  final Node updates;
  final Node disk;
  final Node power;
  final Node replacement;
  final Node removal;

  public UpkeepViews(UpkeepModel model, Language language) {
    this.model = model;
    this.language = language;
    this.updates =
        content(
            OperationPanel.of("update", model.updates, language),
            button("operation.card.updates.check", model::checkForUpdates, "#update-check"),
            button("operation.card.updates.start", model::update, "#update-start"));
    this.disk =
        content(
            OperationPanel.of("disk", model.disk, language),
            button("operation.card.disk.start", model::grow, "#grow-start"),
            button("operation.card.disk.verify", () -> model.verifyDisks(false), "#verify-start"),
            button("operation.card.disk.repair", () -> model.verifyDisks(true), "#verify-repair"));
    this.power =
        content(
            OperationPanel.of("power", model.power, language),
            button("power.card.stop", () -> model.stop(false), "#cluster-stop"),
            button("power.card.power-off", () -> model.stop(true), "#cluster-power-off"),
            button("power.card.start", model::start, "#cluster-start"));
    this.replacement =
        content(
            OperationPanel.of("replace", model.replacement, language),
            button("operation.card.node.start", model::replaceNode, "#replace-start"));
    this.removal =
        content(
            OperationPanel.of("remove", model.removal, language),
            button("operation.card.remove.start", () -> model.remove(false), "#remove-start"),
            button("operation.card.remove.erase", () -> model.remove(true), "#remove-erase"));
  }

  /// Checks for updates, unless their panel is in use.
  void checkForUpdates() {
    if (model.updates.state().get().isEmpty() && !model.isBusy()) {
      model.checkForUpdates();
    }
  }

  private Node content(OperationPanel panel, Button... buttons) {
    var row = new FlowPane(8, 6, buttons);
    disableWhileBusy(row, model, language);
    return new VBox(8, row, panel);
  }

  /// The node lock would refuse a second operation anyway.
  static void disableWhileBusy(Node buttons, UpkeepModel model, Language language) {
    language.observe(
        () -> buttons.setDisable(model.isBusy()),
        model.all().stream().map(OperationModel::state).toArray(ObservableValue<?>[]::new));
  }

  Node upgrade(ClusterSpec spec, Path file) {
    return new UpgradeView(model, spec, file, language);
  }

  private Button button(String key, Runnable action, String id) {
    return Widgets.button(language.bind(key), action, id, "small");
  }
}
