package futago.ui.operations;

import futago.ui.execution.OperationModel;
import futago.ui.execution.OperationPanel;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// The content of an upkeep card: its buttons, and the panel of its operation.
final class UpkeepView extends VBox {
  private UpkeepView(
      UpkeepModel model, OperationPanel panel, Language language, Button... buttons) {
    super(8);
    var row = new FlowPane(8, 6, buttons);
    // The node lock would refuse a second operation anyway.
    language.observe(
        () -> row.setDisable(model.isBusy()),
        model.all().stream().map(OperationModel::state).toArray(ObservableValue<?>[]::new));
    Widgets.setChildren(this, row, panel);
  }

  static UpkeepView updates(UpkeepModel model, Language language) {
    return new UpkeepView(
        model,
        OperationPanel.of("update", model.updates, language),
        language,
        Widgets.button(
            language.bind("operation.card.updates.check"),
            model::checkForUpdates,
            "#update-check",
            "small"),
        Widgets.button(
            language.bind("operation.card.updates.start"),
            model::update,
            "#update-start",
            "small"));
  }

  static UpkeepView disk(UpkeepModel model, Language language) {
    return new UpkeepView(
        model,
        OperationPanel.of("grow", model.disk, language),
        language,
        Widgets.button(
            language.bind("operation.card.disk.start"), model::grow, "#grow-start", "small"));
  }
}
