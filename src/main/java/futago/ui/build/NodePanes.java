package futago.ui.build;

import futago.engine.Step;
import futago.spec.NodeSpec;
import futago.ui.theme.Language;
import java.util.List;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.RowConstraints;

/// The panes of both nodes. If only one has the selected step's result, it gets most of the width.
final class NodePanes extends GridPane {
  private static final double WIDE_PERCENT = 67;

  private final WorkModel model;

  NodePanes(WorkModel model, Language language, WorkView.Context context) {
    super(12, 0);
    this.model = model;
    for (NodePaneModel pane : model.run().panes()) {
      var view = new NodePaneView(pane, model, language, context);
      view.setPrefSize(100, 0);
      addRow(0, view);
      getColumnConstraints().add(new ColumnConstraints());
    }
    var row = new RowConstraints();
    row.setVgrow(Priority.ALWAYS);
    getRowConstraints().add(row);
    model.slides().index().subscribe(_ -> share());
    model.isTouring().addListener((_, _, _) -> share());
  }

  /// The panes stay equal during a run of several steps, so that they do not jump.
  private void share() {
    Step step = model.slides().plan().steps().get(model.slides().index().get());
    List<NodeSpec> nodes = model.slides().plan().nodesOf(step);
    List<NodeSpec> showing =
        nodes.stream().filter(node -> !step.inspections(node).isEmpty()).toList();
    List<String> wide = (showing.isEmpty() ? nodes : showing).stream().map(NodeSpec::name).toList();
    List<Boolean> isWide =
        model.run().panes().stream().map(pane -> wide.contains(pane.node().name())).toList();
    boolean areEqual = model.isTouring().get() || isWide.getFirst().equals(isWide.getLast());
    for (int i = 0; i < isWide.size(); i++) {
      double unequal = isWide.get(i) ? WIDE_PERCENT : 100 - WIDE_PERCENT;
      getColumnConstraints().get(i).setPercentWidth(areEqual ? 50 : unequal);
    }
  }
}
