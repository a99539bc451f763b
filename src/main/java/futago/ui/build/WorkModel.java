package futago.ui.build;

import futago.engine.Plan;
import futago.engine.RunOutcome;
import futago.engine.Stage;
import futago.engine.Step;
import futago.engine.StepId;
import futago.slide.Slide;
import futago.slide.StageExplanation;
import futago.ui.slide.SlideModel;
import futago.ui.theme.Language;
import futago.ui.theme.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The model of the installation page: browsing slides, running a step, a stage or everything,
/// stopping and resuming. Use on the JavaFX thread only.
public final class WorkModel {
  private final SlideModel slides;
  private final RunModel run;
  private final RunControl control;
  private final Value<Choice> choice = new Value<>(Choice.NOTHING);

  /// Whether the selection follows the running step. Cleared when the user selects another slide.
  private boolean follows = true;

  /// What the main button does for the selected slide.
  public enum Choice {
    /// Runs the selected step, which is either the next one or already done.
    THIS_STEP,
    /// Runs from the next step through the selected one.
    UP_TO_HERE,
    /// Resumes a stopped run, up to its original last step.
    GO_ON,
    /// Resumes a failed run, up to its original last step.
    RETRY,
    /// A run is in progress.
    NOTHING
  }

  public WorkModel(Plan plan, Language language, RunModel run, RunControl control) {
    this.slides = new SlideModel(plan, language);
    this.run = run;
    this.control = control;
    run.active().addListener((_, _, step) -> step.filter(_ -> follows).ifPresent(slides::show));
    run.phase().addListener((_, _, _) -> update());
    run.completedCount().addListener((_, _, _) -> update());
    run.outcome().addListener((_, _, outcome) -> outcome.ifPresent(this::ended));
    slides.current().addListener((_, _, _) -> update());
    update();
  }

  public SlideModel slides() {
    return slides;
  }

  /// The status of the steps.
  public RunModel run() {
    return run;
  }

  /// The title of the selected stage.
  public String stageTitle() {
    return slides.current().get().stageTitle();
  }

  /// The explanation of the selected stage, as Markdown.
  public Optional<String> explanation(Locale language) {
    Plan plan = slides.plan();
    Stage stage = plan.stages().get(slides.current().get().stageNumber() - 1);
    return StageExplanation.of(stage, plan.spec(), language);
  }

  public RunControl control() {
    return control;
  }

  /// What the main button does now.
  public ReadOnlyObjectProperty<Choice> choice() {
    return choice;
  }

  /// Selects a step, and stops following the run.
  public void select(StepId step) {
    follows = false;
    slides.show(step);
  }

  /// Selects the next or previous slide, and stops following the run.
  public void turn(boolean forward) {
    follows = false;
    slides.turn(forward);
  }

  /// Whether the last slide is selected.
  public boolean isAtTheEnd() {
    return slides.index().get() == slides.slides().size() - 1;
  }

  /// Performs the main button's action.
  public void runChoice() {
    switch (choice.get()) {
      case THIS_STEP -> begin(selectedStep(), Optional.of(selectedStep()));
      case UP_TO_HERE -> run.next().ifPresent(next -> begin(next, Optional.of(selectedStep())));
      case GO_ON, RETRY -> retry();
      case NOTHING -> {}
    }
  }

  /// Runs up to the end of the selected stage.
  public void runStage() {
    List<Slide> stage = slides.ofStage(slides.current().get().stageNumber());
    StepId first = stage.getFirst().id();
    StepId last = stage.getLast().id();
    run.next().ifPresent(next -> begin(isAfter(next, last) ? first : next, Optional.of(last)));
  }

  /// Runs the remaining steps up to and including the given one, if any of them is left.
  public void runThrough(StepId last) {
    run.next()
        .filter(next -> !isAfter(next, last))
        .ifPresent(next -> begin(next, Optional.of(last)));
  }

  /// Whether all steps up to and including the given one are done.
  public boolean isDoneThrough(StepId last) {
    return run.next().filter(next -> !isAfter(next, last)).isEmpty();
  }

  /// Runs all remaining steps.
  public void runAll() {
    run.next().ifPresent(next -> begin(next, Optional.empty()));
  }

  /// Resumes where the last run stopped.
  public void retry() {
    follows = true;
    control.retry();
  }

  /// Resumes where the last run stopped, with permission to overwrite the given subjects.
  public void retryErasing(Set<String> subjects) {
    follows = true;
    control.retryErasing(subjects);
  }

  /// Whether a step has failed and is optional.
  public boolean canSkip(StepId step) {
    return step(step).skippable() && run.status(step).get() == StepStatus.FAILED;
  }

  /// Skips a step and selects the next one.
  public void skip(StepId step) {
    run.skip(step);
    run.next().ifPresent(slides::show);
    update();
  }

  /// Whether a run or dry run is in progress.
  public boolean isBusy() {
    return control.isBusy();
  }

  private void begin(StepId first, Optional<StepId> last) {
    follows = true;
    control.run(first, last);
  }

  /// Selects the next step after a successful or canceled run, so that the main button runs it.
  private void ended(RunOutcome outcome) {
    if (follows
        && (outcome instanceof RunOutcome.Done || outcome instanceof RunOutcome.Cancelled)) {
      run.next().ifPresent(slides::show);
    }
    update();
  }

  private void update() {
    if (run.phase().get() != RunModel.Phase.IDLE) {
      choice.set(Choice.NOTHING);
      return;
    }
    boolean ahead = run.next().filter(next -> isAfter(selectedStep(), next)).isPresent();
    boolean there = run.next().equals(Optional.of(selectedStep()));
    choice.set(
        switch (run.outcome().get().orElse(null)) {
          case RunOutcome.Failed _ when there || ahead -> Choice.RETRY;
          case RunOutcome.Cancelled _ when there -> Choice.GO_ON;
          case null, default -> ahead ? Choice.UP_TO_HERE : Choice.THIS_STEP;
        });
  }

  private StepId selectedStep() {
    return slides.current().get().id();
  }

  private boolean isAfter(StepId step, StepId other) {
    return slides.indexOf(step) > slides.indexOf(other);
  }

  private Step step(StepId id) {
    return slides.plan().steps().get(slides.indexOf(id));
  }
}
