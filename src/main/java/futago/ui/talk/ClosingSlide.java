package futago.ui.talk;

import futago.cluster.client.ProbeResult;
import futago.cluster.model.Tone;
import futago.ui.diagram.DowntimeText;
import futago.ui.talk.TalkPage.Live;
import futago.ui.theme.EqualColumns;
import futago.ui.theme.Language;
import futago.ui.theme.ShrinkToFit;
import futago.ui.theme.Widgets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The content of the closing slide: what this pass has measured, and what to take home.
///
/// @param simulated whether the measured times are simulated
record ClosingSlide(TalkProgress progress, Credits credits, boolean simulated, Language language) {
  /// The downtime per year at an availability of 99.999 %.
  private static final Duration BUDGET = Duration.ofDays(365).dividedBy(100_000);

  Region view() {
    var all = new VBox(14);
    Optional<ProbeResult> powerCut =
        measured(Live.POWER_OFF).filter(result -> !result.outages().isEmpty());
    var figures = new ArrayList<Node>();
    powerCut.ifPresent(result ->
        figures.add(
            figure(
                "#talk-downtime",
                DowntimeText.of(result.lastOutageMillis(), true, language),
                language.format(
                    simulated ? "talk.closing.downtime-simulated" : "talk.closing.downtime"),
                Tone.BUSY)));
    Optional.ofNullable(progress.outcomes.get(Live.REPAIR))
        .ifPresent(repair ->
            figures.add(
                figure(
                    "#talk-lost-unprotected",
                    language.format("talk.closing.rows", repair.lostRows()),
                    language.format("talk.closing.unprotected"),
                    Tone.BAD)));
    powerCut.ifPresent(result -> figures.add(lostByClient(result)));
    all.getChildren()
        .add(
            figures.isEmpty()
                ? Widgets.wrappingLabel(
                    language.format("talk.closing.unmeasured"), "#talk-unmeasured", "talk-note")
                : new EqualColumns(14, figures.toArray(Node[]::new)));
    String first =
        powerCut
            .map(result ->
                language.format(
                    "talk.closing.per-year",
                    BUDGET.toMillis() / Math.max(1, result.lastOutageMillis())))
            .orElseGet(() -> language.format("talk.closing.failover"));
    for (String point :
        List.of(
            first,
            language.format("talk.closing.split-brain"),
            language.format("talk.closing.backups"))) {
      all.getChildren().add(Widgets.styled(Widgets.bullet(Phrases.unbroken(point)), "talk-point"));
    }
    String link = credits.link().get().strip();
    all.getChildren()
        .add(
            Widgets.wrappingLabel(
                link.isEmpty() ? language.format("talk.closing.links") : link,
                "#talk-link",
                "talk-link"));
    all.setAlignment(Pos.CENTER_LEFT);
    return new ShrinkToFit(all);
  }

  private Node lostByClient(ProbeResult powerCut) {
    Optional<ProbeResult> cut = measured(Live.CUT_PROTECTED);
    long lost = powerCut.lost() + cut.map(ProbeResult::lost).orElse(0L);
    long committed = powerCut.acknowledged() + cut.map(ProbeResult::acknowledged).orElse(0L);
    return figure(
        "#talk-lost",
        language.format("talk.closing.rows", lost),
        language.format(
            cut.isPresent() ? "talk.closing.lost-protected" : "talk.closing.lost", committed),
        lost == 0 ? Tone.GOOD : Tone.BAD);
  }

  private Optional<ProbeResult> measured(Live slide) {
    return Optional.ofNullable(progress.outcomes.get(slide)).flatMap(LiveScript.Outcome::measured);
  }

  private static Node figure(String id, String value, String meaning, Tone tone) {
    return Widgets.styled(
        new VBox(
            Widgets.label(value, id, "talk-figure"), Widgets.wrappingLabel(meaning, "talk-note")),
        "card",
        "figure-card",
        tone.style());
  }
}
