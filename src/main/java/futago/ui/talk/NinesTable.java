package futago.ui.talk;

import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/// The talk's table of availability, downtime, and what each level takes.
final class NinesTable extends GridPane {
  /// The availability levels, by their number of nines.
  private static final List<String> LEVELS = List.of("90", "99", "99.9", "99.99", "99.999");

  NinesTable(Language language) {
    super(36, 0);
    Widgets.styled(this, "talk-table");
    for (String column : List.of("availability", "downtime", "means")) {
      addRow(
          0, Widgets.noShrink(Widgets.label(language.format("talk.nines." + column), "heading")));
    }
    for (int nines = 1; nines <= LEVELS.size(); nines++) {
      String style = nines >= 4 ? "goal" : "other";
      addRow(
          nines,
          Widgets.noShrink(Widgets.label(LEVELS.get(nines - 1) + " %", style)),
          Widgets.noShrink(Widgets.label(language.format("talk.nines.downtime-" + nines), style)),
          Widgets.wrappingLabel(
              Phrases.unbroken(language.format("talk.nines.means-" + nines)), style));
    }
    getChildren().forEach(cell -> setVgrow(cell, Priority.ALWAYS));
  }
}
