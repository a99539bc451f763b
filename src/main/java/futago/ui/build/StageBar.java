package futago.ui.build;

import futago.engine.StepId;
import futago.slide.Slide;
import futago.ui.slide.SlideModel;
import futago.ui.theme.Language;
import futago.ui.theme.StageButton;
import futago.ui.theme.Widgets;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.layout.FlowPane;

/// All stages in one row, each with its state.
final class StageBar extends FlowPane {
  private final SlideModel slides;
  private final RunModel run;
  private final Language language;

  /// @param select receives the step that the user selects
  StageBar(SlideModel slides, RunModel run, Language language, Consumer<StepId> select) {
    super(2, 2);
    this.slides = slides;
    this.run = run;
    this.language = language;
    Widgets.styled(this, "#stages", "stage-bar").setMinHeight(USE_PREF_SIZE);
    for (int number = 1; number <= slides.plan().stages().size(); number++) {
      int stage = number;
      List<StepId> steps = slides.ofStage(stage).stream().map(Slide::id).toList();
      var button =
          new StageButton(
              stage, "#stage-" + steps.getFirst().stage(), () -> select.accept(firstToSee(steps)));
      getChildren().add(button);
      language.observe(() -> update(button, stage, steps), slides.current(), run.changes());
    }
  }

  /// A step counts only once the run has reached it, as in the overall progress.
  private void update(StageButton button, int stage, List<StepId> steps) {
    StageState state =
        StageState.of(
            steps.stream()
                .map(step -> run.isNotNeeded(step) ? StepStatus.WAITING : run.status(step).get())
                .toList());
    String title = slides.ofStage(stage).getFirst().stageTitle();
    button.show(title, state.kind(), slides.current().get().stageNumber() == stage);
    button.setAccessibleText(
        language.format(
            "ui.rail.stage",
            title,
            language.format(state.titleKey()),
            state.completed(),
            state.count()));
  }

  private StepId firstToSee(List<StepId> steps) {
    return steps.stream()
        .filter(step -> !run.status(step).get().isCompleted())
        .findFirst()
        .orElse(steps.getFirst());
  }
}
