package futago.ui.probe;

import futago.ui.probe.ProbeModel.State;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.util.OptionalLong;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Shows the test client's results once the probe has started.
public final class ProbeView extends VBox {

  private final ProbeModel model;
  private final Language language;
  private final Label note = Widgets.wrappingLabel("", "#probe-note");
  private final ProbeStatsView stats;
  private final Button close;

  public ProbeView(ProbeModel model, Language language) {
    super(4);
    this.model = model;
    this.language = language;
    stats = new ProbeStatsView(model.timeline(), language);
    close =
        Widgets.noShrink(
            Widgets.iconOnly(
                Icon.CLOSE, language.bind("ui.close"), () -> Widgets.setShown(this, false)));
    getChildren().addAll(new HBox(Widgets.growWidth(stats), close), note);
    Widgets.styled(this, "#probe", "card", "probe").setMinHeight(USE_PREF_SIZE);
    model.state().subscribe(state -> Widgets.setShown(this, !(state instanceof State.Off)));
    language.observe(this::update, model.state(), model.timeline().shown());
  }

  private void update() {
    State state = model.state().get();
    Widgets.setShown(close, state instanceof State.Finished || state instanceof State.Failed);
    stats.lost(
        state instanceof State.Finished finished
            ? OptionalLong.of(finished.result().lost())
            : OptionalLong.empty());
    note.setText(
        switch (state) {
          case State.Off _, State.Starting _ -> language.format("ui.probe.starting");
          case State.Running _ -> language.format("ui.probe.running", model.pace().toMillis());
          case State.Reading _ -> language.format("ui.probe.reading");
          case State.Finished _ -> language.format("ui.probe.over");
          case State.Failed failed -> language.format(failed.reason());
        });
    Widgets.toggleStyle(note, "bad", state instanceof State.Failed);
    Widgets.toggleStyle(note, "remedy", !(state instanceof State.Failed));
    // Hide the hint on how to cause an outage after the first one.
    Widgets.setShown(
        note, !(state instanceof State.Running) || model.timeline().shown().get().outages() == 0);
  }
}
