package futago.ui.databases;

import futago.cluster.catalog.RestoredTable;
import futago.operation.Operation;
import futago.operation.database.DropRestoredTable;
import futago.operation.database.PutRowsBack;
import futago.text.Message;
import futago.text.TerminalText;
import futago.ui.plan.OperationModel;
import futago.ui.plan.OperationPanel;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;

/// The tables that restores have left next to their originals, and how to finish with each. It is
/// hidden while there are none.
public final class RestoredTablesView extends VBox {
  private final DatabasesModel model;
  private final Parts parts;

  public RestoredTablesView(DatabasesModel model, Language language) {
    super(8);
    this.model = model;
    this.parts = new Parts(language);
    VBox card =
        parts.card(
            "databases.restored-tables",
            parts.list(
                model.catalog(),
                "#restored-list",
                catalog -> catalog.restoredTables().stream().map(this::row).toList()));
    OperationModel operation = model.restoredRows();
    card.disableProperty().bind(operation.state().map(_ -> operation.isBusy()));
    ObservableValue<Boolean> hasAny =
        model
            .catalog()
            .value()
            .map(read -> read.filter(each -> !each.restoredTables().isEmpty()).isPresent());
    Widgets.setChildren(
        this,
        Widgets.showWhen(card, hasAny),
        OperationPanel.of("restored", OperationPanel.Detail.STATEMENTS, operation, language));
    Widgets.showWhen(
        this, hasAny.flatMap(any -> operation.state().map(state -> any || state.isPresent())));
  }

  private Node row(RestoredTable copy) {
    Button compare =
        parts.button("databases.compare", () -> model.compare(copy), "restored-compare");
    Button putBack =
        parts.button(
            "step.database.put-back.title",
            () ->
                propose(
                    "step.database.put-back.title", new PutRowsBack(copy.database(), copy.name())),
            "restored-put-back");
    compare.setDisable(copy.original().isEmpty());
    putBack.setDisable(copy.original().isEmpty());
    return parts.statementRow(
        copy.name(),
        Message.of("databases.restored-table", copy.original().orElse("?"), copy.database()),
        TerminalText.clean(copy.name()),
        compare,
        putBack,
        parts.button(
            "databases.drop-button",
            () ->
                propose(
                    "step.database.drop-copy.title",
                    new DropRestoredTable(copy.database(), copy.name())),
            "restored-drop"));
  }

  private void propose(String title, Operation task) {
    model.restoredRows().propose(Message.of(title), task);
  }
}
