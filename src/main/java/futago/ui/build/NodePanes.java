package futago.ui.build;

import futago.engine.Plan;
import futago.engine.Step;
import futago.spec.NodeSpec;
import futago.ui.theme.Language;
import java.util.List;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.RowConstraints;

/// The panes of both nodes. If only one has the selected step's result, it gets most of the width.
/// The witness's pane replaces both while the selected step runs on the witness.
final class NodePanes extends GridPane {
  private static final double WIDE_PERCENT = 67;

  private final WorkModel model;
  private final Plan plan;

  NodePanes(WorkModel model, Language language, WorkView.Context context) {
    super(12, 0);
    this.model = model;
    this.plan = model.slides().plan();
    for (NodePaneModel pane : model.run().panes()) {
      var view = new NodePaneView(pane, model, language, context);
      view.setPrefSize(100, 0);
      if (plan.spec().nodes().contains(pane.node())) {
        addRow(0, view);
        getColumnConstraints().add(new ColumnConstraints());
      } else {
        add(view, 0, 0, 2, 1);
      }
      model.slides().index().subscribe(_ -> view.setVisible(isShown(pane.node())));
    }
    var row = new RowConstraints();
    row.setVgrow(Priority.ALWAYS);
    getRowConstraints().add(row);
    model.slides().index().subscribe(_ -> share());
    model.isTouring().addListener((_, _, _) -> share());
  }

  private Step selectedStep() {
    return plan.steps().get(model.slides().index().get());
  }

  private boolean isShown(NodeSpec host) {
    List<NodeSpec> nodes = plan.spec().nodes();
    List<NodeSpec> hosts = plan.nodesOf(selectedStep());
    return (nodes.containsAll(hosts) ? nodes : hosts).contains(host);
  }

  /// The panes stay equal during a run of several steps, so that they do not jump.
  private void share() {
    Step step = selectedStep();
    List<NodeSpec> nodes = plan.nodesOf(step);
    List<NodeSpec> showing =
        nodes.stream().filter(node -> !step.inspections(node).isEmpty()).toList();
    List<NodeSpec> wide = showing.isEmpty() ? nodes : showing;
    List<Boolean> isWide = List.of(wide.contains(plan.act()), wide.contains(plan.sby()));
    boolean areEqual = model.isTouring().get() || isWide.getFirst().equals(isWide.getLast());
    for (int i = 0; i < isWide.size(); i++) {
      double unequal = isWide.get(i) ? WIDE_PERCENT : 100 - WIDE_PERCENT;
      getColumnConstraints().get(i).setPercentWidth(areEqual ? 50 : unequal);
    }
  }
}
