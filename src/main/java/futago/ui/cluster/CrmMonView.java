package futago.ui.cluster;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// The live output of `crm_mon -r`, as large as the page allows: from one node, or from both while
/// they disagree.
final class CrmMonView extends HBox {
  private final Map<String, CrmMonColumn> columns = new LinkedHashMap<>();
  private final Label absence = Widgets.wrappingLabel("", "faint");

  /// The nodes are read one after the other, so a single poll can differ by chance.
  private boolean hasDiffered;

  CrmMonView(ClusterModel model, Language language) {
    super(8);
    model
        .spec()
        .nodes()
        .forEach(node ->
            columns.put(node.name(), Widgets.growWidth(new CrmMonColumn(node.name(), language))));
    getChildren().addAll(columns.values());
    getChildren().add(absence);
    Widgets.styled(this, "#crm-mon").setMinSize(0, 0);
    setPrefHeight(0);
    absence
        .textProperty()
        .bind(
            language.bindKey(
                () ->
                    model.latest().get().isPresent()
                        ? "ui.cluster.text.none"
                        : "ui.cluster.text.waiting",
                model.latest()));
    model.latest().subscribe(_ -> update(model.status()));
    Widgets.everySecond(this, () -> columns.values().forEach(CrmMonColumn::tick));
  }

  private void update(Optional<ClusterStatus> status) {
    columns.forEach((node, column) ->
        column.update(status.flatMap(now -> now.report(node)).flatMap(NodeReport::crmMon)));
    boolean differs =
        columns.values().stream()
                .flatMap(column -> column.lines().stream())
                .map(CrmMonLines::state)
                .distinct()
                .count()
            > 1;
    boolean showsBoth =
        differs && (hasDiffered || status.filter(ClusterStatus::partitioned).isPresent());
    hasDiffered = differs;
    Optional<String> best = status.flatMap(ClusterStatus::pacemaker).map(PacemakerView::seenFrom);
    columns.forEach(
        (node, column) -> Widgets.setShown(column, showsBoth || best.equals(Optional.of(node))));
    Widgets.setShown(absence, best.isEmpty());
  }
}
