package futago.ui.cluster;

import futago.cluster.model.SplitBrainSide;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/// Compares the data of both nodes in a table, while the user chooses between them.
final class SplitBrainComparisonView extends VBox {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
  private static final int MOST_ROWS = 10;

  private final ActionModel actions;
  private final DiagramModel diagram;
  private final ZoneId zone;
  private final Language language;
  private final GridPane table = Widgets.styled(new GridPane(), "comparison");
  private final Label identifiers = Widgets.wrappingLabel("", "remedy");

  SplitBrainComparisonView(
      ActionModel actions, DiagramModel diagram, ZoneId zone, Language language) {
    this.actions = actions;
    this.diagram = diagram;
    this.zone = zone;
    this.language = language;
    for (int percent : new int[] {30, 35, 35}) {
      var column = new ColumnConstraints();
      column.setPercentWidth(percent);
      table.getColumnConstraints().add(column);
    }
    ToggleButton fold =
        Widgets.sectionToggle(
            language.bind("ui.cluster.repair.identifiers"), "#repair-identifiers");
    var all = new VBox(10, table, fold, Widgets.showWhen(identifiers, fold.selectedProperty()));
    getChildren()
        .add(
            Widgets.growHeight(
                Widgets.readingPane(all, language.bind("ui.cluster.repair.compare"))));
    Widgets.styled(this, "#repair-sides", "card", "cluster-side").setMinSize(0, 0);
    setPrefHeight(0);
    language.observe(this::update, actions.sides());
  }

  private void update() {
    List<SplitBrainSide> sides = actions.sides().get();
    table.getChildren().clear();
    identifiers.setText(
        sides.stream()
            .flatMap(side ->
                side.identifiers().stream().map(line -> side.node() + ": " + language.format(line)))
            .collect(Collectors.joining("\n")));
    if (sides.isEmpty()) {
      table.add(
          Widgets.wrappingLabel(language.format("ui.cluster.action.sides"), "remedy"), 0, 0, 3, 1);
      return;
    }
    row("", "side-name", side -> Optional.of(side.node()));
    row(
        language.format("ui.cluster.repair.database"),
        "side-fact",
        side ->
            Optional.of(
                language.format(
                    side.mounted() ? "ui.cluster.repair.running" : "ui.cluster.repair.stopped")));
    if (sides.stream().anyMatch(side -> rowsOnlyOn(side).isPresent())) {
      row(
          language.format("ui.cluster.repair.rows"),
          "side-rows",
          side ->
              rowsOnlyOn(side).or(() -> Optional.of(language.format("ui.cluster.repair.no-rows"))));
    }
    row(
        language.format("ui.cluster.repair.changed"),
        "side-fact",
        side -> side.device().map(device -> language.kib(device.outOfSyncKib())));
    row(
        language.format("ui.cluster.repair.written"),
        "side-fact",
        side ->
            side.mounted()
                ? Optional.of(language.format("ui.cluster.repair.still-written"))
                : side.written().map(this::time));
    row(
        language.format("ui.cluster.repair.disconnected"),
        "side-fact",
        side -> side.disconnectedAt().map(this::time));
  }

  private Optional<String> rowsOnlyOn(SplitBrainSide side) {
    List<String> rows = diagram.tables().onlyOn(side.node());
    String shown = rows.stream().limit(MOST_ROWS).collect(Collectors.joining("\n"));
    return Optional.of(rows.size() > MOST_ROWS ? shown + "\n+" + (rows.size() - MOST_ROWS) : shown)
        .filter(text -> !text.isEmpty());
  }

  /// Adds a row, unless its value is unknown on both sides.
  private void row(String name, String style, Function<SplitBrainSide, Optional<String>> value) {
    List<Optional<String>> values = actions.sides().get().stream().map(value).toList();
    if (values.stream().anyMatch(Optional::isPresent)) {
      Node[] cells =
          Stream.concat(
                  Stream.of(Widgets.wrappingLabel(name, "faint")),
                  values.stream()
                      .map(each ->
                          Widgets.wrappingLabel(
                              each.orElse(language.format("ui.cluster.repair.unknown")), style)))
              .toArray(Node[]::new);
      table.addRow(table.getRowCount(), cells);
    }
  }

  private String time(Instant when) {
    return TIME.format(when.atZone(zone));
  }
}
