package futago.ui.talk;

import futago.ui.talk.TalkPage.Concept;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/// The content of the slides that only explain.
///
/// @param simulated whether the nodes are simulated
record ConceptSlides(
    TalkModel model, Credits credits, boolean simulated, Drawings drawings, Language language) {
  /// The availability levels in the table, by their number of nines.
  private static final List<String> LEVELS = List.of("90", "99", "99.9", "99.99", "99.999");

  Region of(Concept slide) {
    return switch (slide) {
      case TITLE -> new TitleSlide(model, credits, simulated, language);
      case AVAILABILITY -> nines();
      case PACEMAKER -> drawings.failover();
      case DRBD -> drawings.replication();
      case FENCING -> drawings.fencing();
      case CLOSING -> new ClosingSlide(model.progress(), credits, simulated, language).view();
    };
  }

  private Region nines() {
    GridPane table = Widgets.styled(new GridPane(36, 0), "talk-table");
    table.addRow(
        0,
        heading("talk.nines.availability"),
        heading("talk.nines.downtime"),
        heading("talk.nines.means"));
    for (int nines = 1; nines <= LEVELS.size(); nines++) {
      String style = nines >= 4 ? "goal" : "other";
      table.addRow(
          nines,
          Widgets.noShrink(Widgets.label(LEVELS.get(nines - 1) + " %", style)),
          Widgets.noShrink(Widgets.label(language.format("talk.nines.downtime-" + nines), style)),
          Widgets.wrappingLabel(language.format("talk.nines.means-" + nines), style));
    }
    table.getChildren().forEach(cell -> GridPane.setVgrow(cell, Priority.ALWAYS));
    return table;
  }

  private Label heading(String key) {
    return Widgets.noShrink(Widgets.label(language.format(key), "heading"));
  }
}
