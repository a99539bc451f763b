package futago.ui.cluster;

import futago.cluster.model.SplitBrainSide;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Compares the data of both nodes side by side. DRBD's generation identifiers are collapsed.
final class SplitBrainComparisonView extends VBox {
  private final Language language;
  private final GridPane columns = new GridPane(10, 0);
  private final Label identifiers = Widgets.wrappingLabel("", "remedy");

  SplitBrainComparisonView(Language language) {
    super(6);
    this.language = language;
    setId("repair-sides");
    var half = new ColumnConstraints();
    half.setPercentWidth(50);
    columns.getColumnConstraints().addAll(half, half);
    ToggleButton fold =
        Widgets.sectionToggle(
            language.bind("ui.cluster.repair.identifiers"), "#repair-identifiers");
    getChildren().addAll(columns, fold, Widgets.showWhen(identifiers, fold.selectedProperty()));
  }

  void show(List<SplitBrainSide> sides) {
    columns.getChildren().clear();
    columns.addRow(0, sides.stream().map(this::column).toArray(Node[]::new));
    if (sides.isEmpty()) {
      columns.add(
          Widgets.wrappingLabel(language.format("ui.cluster.action.sides"), "remedy"), 0, 0, 2, 1);
    }
    identifiers.setText(
        sides.stream()
            .flatMap(
                side ->
                    side.identifiers().stream()
                        .map(line -> side.node() + ": " + language.format(line)))
            .collect(Collectors.joining("\n")));
  }

  private Region column(SplitBrainSide side) {
    var column = new VBox(2, Widgets.label(side.node(), "notice-title"));
    side.lines(ZoneId.systemDefault())
        .forEach(
            line ->
                column.getChildren().add(Widgets.wrappingLabel(language.format(line), "remedy")));
    return column;
  }
}
