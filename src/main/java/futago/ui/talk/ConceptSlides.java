package futago.ui.talk;

import futago.cluster.client.ProbeResult;
import futago.ui.probe.ProbeModel;
import futago.ui.talk.TalkPage.Concept;
import futago.ui.talk.TalkPage.Layer;
import futago.ui.theme.EqualColumns;
import futago.ui.theme.Language;
import futago.ui.theme.Segments;
import futago.ui.theme.ShrinkToFit;
import futago.ui.theme.Widgets;
import java.time.Duration;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;

/// The content of the slides that only explain.
///
/// @param simulated whether the measured times are simulated
record ConceptSlides(
    TalkModel model, ProbeModel probe, boolean simulated, Drawings drawings, Language language) {
  private static final Duration YEAR = Duration.ofDays(365);

  /// The availability levels in the table, by their number of nines.
  private static final List<String> LEVELS = List.of("90", "99", "99.9", "99.99", "99.999");

  Region of(Concept slide) {
    return switch (slide) {
      case TITLE -> title();
      case AVAILABILITY -> new ShrinkToFit(nines());
      case PACEMAKER -> drawings.failover();
      case DRBD -> drawings.replication();
      case CLOSING -> new ShrinkToFit(closing());
    };
  }

  private Region title() {
    SegmentedButton versions =
        Segments.of(
            List.of(true, false),
            brief -> language.bind(brief ? "talk.version.brief" : "talk.version.full"),
            model.brief(),
            model.brief()::set);
    Widgets.setShown(versions, model.offersBriefVersion());
    versions.getButtons().getFirst().setId("talk-brief");
    versions.getButtons().getLast().setId("talk-full");
    var all =
        new VBox(
            18,
            Widgets.growHeight(drawings.stack(Layer.PACEMAKER, true)),
            versions,
            Widgets.wrappingLabel(language.format("talk.keys"), "faint"));
    all.setAlignment(Pos.CENTER);
    return all;
  }

  private Region nines() {
    GridPane table = Widgets.styled(new GridPane(36, 22), "talk-table");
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
    return table;
  }

  private Label heading(String key) {
    return Widgets.noShrink(Widgets.label(language.format(key), "heading"));
  }

  private Region closing() {
    var all = new VBox(20);
    if (probe.state().get() instanceof ProbeModel.State.Finished(ProbeResult result)
        && !result.outages().isEmpty()) {
      long millis = result.longestOutageMillis();
      long perYear = YEAR.dividedBy(100_000).toMillis() / Math.max(1, millis);
      all.getChildren()
          .addAll(
              new EqualColumns(
                  16,
                  figure(
                      "#talk-downtime",
                      language.format("slide.seconds", language.decimal(millis / 1000.0)),
                      language.format(
                          simulated ? "talk.closing.downtime-simulated" : "talk.closing.downtime")),
                  figure(
                      "#talk-lost",
                      language.number(result.lost()),
                      language.format("talk.closing.lost", language.number(result.acknowledged()))),
                  figure(
                      "#talk-per-year",
                      language.number(perYear),
                      language.format("talk.closing.per-year"))));
    } else {
      all.getChildren()
          .add(
              Widgets.wrappingLabel(
                  language.format("talk.closing.unmeasured"), "#talk-unmeasured", "remedy"));
    }
    for (String point :
        List.of("talk.closing.failover", "talk.closing.split-brain", "talk.closing.backups")) {
      all.getChildren().add(Widgets.styled(Widgets.bullet(language.format(point)), "talk-point"));
    }
    return all;
  }

  private static Node figure(String id, String value, String meaning) {
    return Widgets.styled(
        new VBox(
            2, Widgets.label(value, id, "talk-figure"), Widgets.wrappingLabel(meaning, "remedy")),
        "card");
  }
}
