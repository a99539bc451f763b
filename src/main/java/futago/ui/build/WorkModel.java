package futago.ui.build;

import futago.engine.Plan;
import futago.engine.RunOutcome;
import futago.engine.Stage;
import futago.engine.Step;
import futago.engine.StepId;
import futago.slide.Slide;
import futago.slide.StageExplanation;
import futago.slide.StepOrigins;
import futago.spec.NodeSpec;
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
  /// The talk's slides on availability, Pacemaker and DRBD.
  public static final int INTRODUCTION_PAGES = 3;

  private static final StepId DISASTER_RECOVERY = StepId.of("backup.recover");
  private static final StepId INITDB = StepId.of("postgresql.initdb");

  private final SlideModel slides;
  private final RunModel run;
  private final RunControl control;
  private final Value<Choice> choice = new Value<>(Choice.NOTHING);

  private final Value<Integer> additions = new Value<>(0);
  private final Value<Optional<Integer>> introduction = new Value<>(Optional.empty());
  private final Value<Boolean> isTouring = new Value<>(false);

  /// The step to select once the running additions are done.
  private Optional<StepId> nextStop = Optional.empty();

  /// Whether the selection follows the running step. Cleared when the user selects another slide.
  private boolean follows = true;

  /// What the main button does for the selected slide.
  public enum Choice {
    /// Goes to the next page, or to the talk's next step. Nothing runs.
    NEXT,
    /// Runs Futago's additions as one group, and goes to the talk's next step.
    ADDITIONS,
    /// Runs the selected step.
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
    introduction.set(Optional.of(0).filter(_ -> !run.steps().contains(DISASTER_RECOVERY)));
    run.active().addListener((_, _, step) -> step.filter(_ -> follows).ifPresent(slides::show));
    run.phase().addListener((_, _, _) -> update());
    run.completedCount().addListener((_, _, _) -> update());
    run.outcome().addListener((_, _, outcome) -> outcome.ifPresent(this::ended));
    slides.current().addListener((_, _, _) -> update());
    slides.page().addListener((_, _, _) -> update());
    run.roles().active().addListener((_, _, _) -> update());
    control.error().addListener((_, _, error) -> error.ifPresent(_ -> skipIntroduction()));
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

  /// The number of additions that [Choice#ADDITIONS] runs.
  ReadOnlyObjectProperty<Integer> additions() {
    return additions;
  }

  /// The page of the introduction that replaces the slide, from 0; empty afterward.
  public ReadOnlyObjectProperty<Optional<Integer>> introduction() {
    return introduction;
  }

  public void skipIntroduction() {
    introduction.set(Optional.empty());
    update();
  }

  /// Whether a run of several steps is in progress.
  ReadOnlyObjectProperty<Boolean> isTouring() {
    return isTouring;
  }

  /// Whether the database is still to be created.
  boolean isNewCluster() {
    return run.steps().contains(INITDB) && run.status(INITDB).get() != StepStatus.ALREADY_DONE;
  }

  /// The number of lines of the selected step's longest output.
  int outputLines() {
    return run.panes().stream()
        .mapToInt(pane -> run.outputs().at(selectedStep(), pane.node().name()).excerpt().size())
        .max()
        .orElse(0);
  }

  /// The names of the hosts that a step runs on.
  List<String> nodesOf(StepId step) {
    return slides.plan().nodesOf(step(step)).stream().map(NodeSpec::name).toList();
  }

  /// Selects a step, and stops following the run.
  public void select(StepId step) {
    follows = false;
    skipIntroduction();
    slides.show(step);
  }

  /// Selects the next or previous slide, and stops following the run.
  public void turn(boolean forward) {
    follows = false;
    if (introduction.get().isEmpty()) {
      slides.turn(forward);
      return;
    }
    introduction.set(
        introduction
            .get()
            .map(page -> Math.max(0, page + (forward ? 1 : -1)))
            .filter(page -> page < INTRODUCTION_PAGES));
    update();
  }

  /// Whether the last slide is selected.
  public boolean isAtTheEnd() {
    return slides.index().get() == slides.slides().size() - 1;
  }

  /// Performs the main button's action.
  public void runChoice() {
    switch (choice.get()) {
      case NEXT -> goOn();
      case ADDITIONS -> runAdditions();
      case THIS_STEP -> begin(selectedStep(), Optional.of(selectedStep()));
      case UP_TO_HERE -> run.next().ifPresent(next -> begin(next, Optional.of(selectedStep())));
      case GO_ON, RETRY -> retry();
      case NOTHING -> {}
    }
  }

  private void goOn() {
    if (introduction.get().isPresent() || hasPagesLeft()) {
      turn(true);
    } else {
      Stepping.from(selectedStep(), run).stop().ifPresent(this::select);
    }
  }

  private void runAdditions() {
    Stepping way = Stepping.from(selectedStep(), run);
    begin(way.additions().getFirst(), Optional.of(way.additions().getLast()), way.stop());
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
    begin(first, last, Optional.empty());
  }

  private void begin(StepId first, Optional<StepId> last, Optional<StepId> then) {
    follows = true;
    nextStop = then;
    skipIntroduction();
    isTouring.set(!last.equals(Optional.of(first)));
    control.run(first, last);
  }

  /// A finished step stays selected. After a stop, the main button continues with the next one.
  private void ended(RunOutcome outcome) {
    // The outcome's card must get its final height now, not when the run has closed its journal.
    isTouring.set(false);
    boolean wasDryRun = run.phase().get() == RunModel.Phase.LOOKING;
    if (follows && outcome instanceof RunOutcome.Cancelled) {
      run.next().ifPresent(slides::show);
    } else if (follows && outcome instanceof RunOutcome.Done) {
      (wasDryRun ? run.next() : nextStop).ifPresent(slides::show);
    }
    boolean isResumed = !isNewCluster() || slides.current().get().stageNumber() > 1;
    if (!(outcome instanceof RunOutcome.Done) || isResumed) {
      introduction.set(Optional.empty());
    }
    update();
  }

  private void update() {
    slides.activeNode().set(run.roles().activeAt(selectedStep()));
    if (run.phase().get() != RunModel.Phase.IDLE) {
      choice.set(Choice.NOTHING);
      return;
    }
    isTouring.set(false);
    additions.set(Stepping.from(selectedStep(), run).additions().size());
    boolean ahead = run.next().filter(next -> isAfter(selectedStep(), next)).isPresent();
    boolean there = run.next().equals(Optional.of(selectedStep()));
    choice.set(
        switch (run.outcome().get().orElse(null)) {
          case RunOutcome.Failed _ when there || ahead -> Choice.RETRY;
          case RunOutcome.Cancelled _ when there -> Choice.GO_ON;
          case null, default -> ahead ? Choice.UP_TO_HERE : stepping();
        });
  }

  private Choice stepping() {
    if (introduction.get().isPresent() || hasPagesLeft()) {
      return Choice.NEXT;
    }
    StepId step = selectedStep();
    if (run.next().isEmpty()) {
      boolean hasNext = Stepping.from(step, run).stop().isPresent();
      return run.isVisited(step) && hasNext ? Choice.NEXT : Choice.THIS_STEP;
    }
    if (StepOrigins.isFromTalk(step) && !run.isVisited(step)) {
      return Choice.THIS_STEP;
    }
    return additions.get() == 0 ? Choice.NEXT : Choice.ADDITIONS;
  }

  private boolean hasPagesLeft() {
    return slides.page().get() < slides.pageCount() && !run.isVisited(selectedStep());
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
