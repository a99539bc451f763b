package futago.ui.probe;

import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import futago.ui.theme.Widgets;
import java.time.Duration;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The availability timeline below the cluster diagram. It shows the test client's results while
/// the probe runs, and the polled status otherwise.
public final class OutageBar extends HBox {

  private final ProbeModel probe;
  private final PolledOutages watched;
  private final Language language;
  private final Value<AvailabilityTimeline> shown = new Value<>(AvailabilityTimeline.EMPTY);
  private final Label caption = Widgets.label("", "#outage-words", "faint");
  private final Button button = Widgets.styled(new Button("", Icon.TIMER.of(18)), "small");

  private final Label axis = Widgets.noShrink(Widgets.label("", "faint"));
  private final Downtime downtime;

  public OutageBar(ProbeModel probe, PolledOutages watched, Downtime downtime, Language language) {
    super(12);
    this.probe = probe;
    this.watched = watched;
    this.downtime = downtime;
    this.language = language;
    button.setMinWidth(172);
    Widgets.setChildren(
        this,
        Widgets.growWidth(
            new VBox(
                3,
                new TimelineView(shown, language),
                Widgets.row(
                    10,
                    axis,
                    Widgets.spacer(),
                    caption,
                    Widgets.spacer(),
                    Widgets.noShrink(
                        Widgets.label(language.bind("ui.outages.axis.now"), "faint"))))),
        button);
    Widgets.styled(this, "#outages", "card", "outages").setAlignment(Pos.CENTER_LEFT);
    setMinHeight(USE_PREF_SIZE);
    language.observe(
        this::update, probe.state(), probe.timeline().shown(), watched.shown(), downtime.reading());
  }

  private void update() {
    switch (probe.state().get()) {
      case ProbeModel.State.Off _, ProbeModel.State.Finished _, ProbeModel.State.Failed _ ->
          offer("ui.probe.begin", "probe-begin", probe::start);
      case ProbeModel.State.Starting _, ProbeModel.State.Running _ ->
          offer("ui.probe.stop", "probe-stop", probe::stop);
      case ProbeModel.State.Reading _ -> offer("ui.probe.abandon", "probe-stop", probe::close);
    }
    boolean measured = probe.state().get() instanceof ProbeModel.State.Running;
    AvailabilityTimeline strip = (measured ? probe.timeline().shown() : watched.shown()).get();
    shown.set(strip);
    axis.setText(
        language.format(
            "ui.outages.axis",
            language.format(Duration.ofSeconds(TimelineView.span(strip).toSeconds()))));
    caption.setText(
        downtime.reading().get().measured() && !isSplit(strip)
            ? ProbeStatsView.outage(probe.timeline().shown().get(), language)
            : describe(strip));
    Widgets.toggleStyle(caption, "bad", strip.down());
  }

  private static boolean isSplit(AvailabilityTimeline strip) {
    return !strip.intervals().isEmpty() && strip.intervals().getLast().splitBrain();
  }

  private String describe(AvailabilityTimeline strip) {
    if (isSplit(strip)) {
      return language.format("ui.outages.split");
    }
    if (!strip.down() && watched.isUnknown()) {
      return language.format("ui.outages.unknown");
    }
    if (strip.outages() == 0) {
      return language.format(strip.intervals().isEmpty() ? "ui.outages.unseen" : "ui.outages.none");
    }
    if (strip.down()) {
      return language.format("ui.outages.down");
    }
    return downtime.lastOutage().map(this::describe).orElse(language.format("ui.outages.over"));
  }

  private String describe(Downtime.Reading outage) {
    return language.format(
        outage.source() == Downtime.Source.NODES ? "ui.outages.recorded" : "ui.outages.last",
        language.format(Duration.ofSeconds(Math.max(1, Math.ceilDiv(outage.millis(), 1000)))));
  }

  private void offer(String key, String id, Runnable action) {
    button.setText(language.format(key));
    button.setId(id);
    button.setOnAction(_ -> action.run());
  }
}
