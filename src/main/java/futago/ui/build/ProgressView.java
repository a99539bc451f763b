package futago.ui.build;

import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.VBox;

/// Shows the number of completed steps, and the elapsed time on the nodes' clock.
public final class ProgressView extends VBox {

  public ProgressView(RunModel run, Language language, InstantSource clock) {
    super(4);
    Label label = Widgets.label("", "#progress", "faint");
    ProgressBar bar = Widgets.styled(new ProgressBar(0), "link-progress");
    bar.setMaxWidth(Double.MAX_VALUE);
    Runnable draw =
        () -> {
          int all = run.steps().size();
          Optional<Instant> begun =
              run.started().filter(_ -> run.phase().get() == RunModel.Phase.RUNNING);
          label.setText(
              language.format("ui.top.steps", run.position(), all)
                  + begun.map(start -> " · " + language.since(start, clock.instant())).orElse(""));
          bar.setProgress((double) run.position() / all);
        };
    Widgets.setChildren(Widgets.styled(this, "run-progress"), label, bar);
    Widgets.everySecond(this, draw);
    language.observe(draw, run.completedCount(), run.phase());
  }
}
