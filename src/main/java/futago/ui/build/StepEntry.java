package futago.ui.build;

import futago.engine.StepId;
import futago.slide.StepOrigins;
import futago.ui.theme.Icon;
import futago.ui.theme.Language;
import futago.ui.theme.Widgets;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.StackPane;
import javafx.scene.shape.Circle;

/// One step of the selected stage.
final class StepEntry extends Button {
  private final StepId step;
  private final RunModel run;
  private final Language language;
  private final StackPane mark = Widgets.styled(new StackPane(), "step-mark");
  private final Tooltip tip = new Tooltip();

  private boolean notNeeded;

  StepEntry(StepId step, RunModel run, Language language, Runnable select) {
    this.step = step;
    this.run = run;
    this.language = language;
    // JavaFX computes text wrapping from the graphic's preferred size, not its actual size.
    mark.setPrefSize(16, 16);
    mark.setMinSize(16, 16);
    mark.setMaxSize(16, 16);
    setGraphic(mark);
    setGraphicTextGap(8);
    setAlignment(Pos.CENTER_LEFT);
    setMaxWidth(Double.MAX_VALUE);
    setMinWidth(0);
    // Wrap long titles instead of truncating them.
    setWrapText(true);
    setMinHeight(USE_PREF_SIZE);
    Widgets.styled(this, "#step-" + step.value().replace('.', '-'), "step");
    Widgets.toggleStyle(this, "addition", !StepOrigins.isFromTalk(step));
    setTooltip(tip);
    setOnAction(_ -> select.run());
    run.status(step).addListener((_, _, _) -> update());
    run.completedCount()
        .addListener((_, _, _) -> {
          if (notNeeded != run.isNotNeeded(step)) {
            update();
          }
        });
  }

  void select(boolean selected) {
    Widgets.toggleStyle(this, "looked-at", selected);
  }

  void title(String wanted) {
    setText(wanted);
    update();
  }

  private void update() {
    StepStatus status = run.status(step).get();
    notNeeded = run.isNotNeeded(step);
    Widgets.setChildren(
        mark,
        switch (status) {
          case WAITING -> new Circle(3);
          case CHECKING, RUNNING -> Icon.PLAY.of(15);
          case ALREADY_DONE, DONE -> (notNeeded ? Icon.DASH : Icon.CHECK).of(15);
          case FAILED -> Icon.FAILED.of(15);
          case REFUSED -> Icon.WARNING.of(15);
          case STOPPED -> Icon.STOP.of(15);
          case SKIPPED -> Icon.SKIP.of(15);
        });
    getStyleClass().removeIf(style -> style.startsWith("step-"));
    getStyleClass().add("step-" + (notNeeded ? "not-needed" : status.style()));
    String description =
        language.format(
            "ui.rail.step",
            getText(),
            language.format(notNeeded ? "ui.status.not-needed" : status.title()));
    tip.setText(description);
    setAccessibleText(description);
  }
}
