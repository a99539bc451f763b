package futago.ui.frame;

import futago.engine.Plan;
import futago.engine.RunOutcome;
import futago.engine.Stage;
import futago.text.Message;
import futago.ui.build.FormOpener;
import futago.ui.build.RunControl;
import futago.ui.build.RunModel;
import futago.ui.build.Runs;
import futago.ui.build.Shells;
import futago.ui.build.WorkModel;
import futago.ui.build.WorkView;
import futago.ui.home.ClusterSummary;
import futago.ui.talk.Introduction;
import futago.ui.theme.Language;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;

/// The installation of an open cluster: the plan for two connected nodes, and its progress.
///
/// @param work the model of the installation page
/// @param slides the view of that page
record InstallSession(PlannedCluster opened, WorkModel work, WorkView slides) {
  /// Creates the model and the view. No step runs yet.
  ///
  /// @param form opens the cluster's form; empty for a simulation
  /// @param shells present on a practice cluster
  /// @param onComplete called when a run has done the last step, or a dry run finds none to do
  static InstallSession start(
      OpenCluster.Context shared,
      PlannedCluster opened,
      Runs runs,
      Language language,
      NodeTime time,
      Optional<FormOpener> form,
      Runnable saveBundle,
      Optional<Shells> shells,
      Consumer<RunModel> onComplete) {
    Plan shown = withoutCleanup(opened.plan());
    var run = new RunModel(shown);
    var control =
        new RunControl(run, runs, shared.fxExecutor(), language.texts()::has, opened.secrets());
    var work = new WorkModel(shown, language, run, control);
    Frame frame = shared.frame();
    var slides =
        new WorkView(
            work,
            language,
            new WorkView.Context(
                shared.context().files(),
                frame.presenting(),
                frame::explain,
                form,
                saveBundle,
                time.clock(),
                time.explanation(),
                new Introduction(work.slides(), language)::page,
                shells));
    run.outcome()
        .addListener((_, _, outcome) ->
            outcome
                .filter(each ->
                    each instanceof RunOutcome.Done && run.next().isEmpty() && !run.isRepeating())
                .ifPresent(_ -> onComplete.accept(run)));
    run.phase()
        .addListener(
            (_, _, phase) -> time.watched(phase == RunModel.Phase.IDLE && run.next().isEmpty()));
    return new InstallSession(opened, work, slides);
  }

  /// A step that runs only after a failure is no part of the progress, and cannot be selected.
  private static Plan withoutCleanup(Plan plan) {
    List<Stage> stages =
        plan.stages().stream()
            .map(stage ->
                new Stage(
                    stage.name(),
                    stage.steps().stream().filter(step -> !step.runsAfterFailure()).toList()))
            .toList();
    return new Plan(plan.spec(), plan.act(), stages, plan.nodes());
  }

  /// Whether steps are running. A dry run does not count.
  boolean isChangingNodes() {
    return work.isBusy() && work.run().phase().get() != RunModel.Phase.LOOKING;
  }

  /// Adds the progress of the installation to the cluster's summary.
  ObservableValue<ClusterSummary> withProgress(ObservableValue<ClusterSummary> summary) {
    return work.run()
        .completedCount()
        .flatMap(_ -> summary.map(current -> current.during(progress())));
  }

  /// Whether steps up to Pacemaker's are still to be run.
  boolean hasPacemakerStepsLeft() {
    return work.run().steps().stream()
        .skip(work.run().position())
        .anyMatch(step -> step.value().startsWith("pacemaker."));
  }

  private Optional<Message> progress() {
    RunModel run = work.run();
    return Optional.of(Message.of("ui.home.being-built", run.position(), run.steps().size()))
        .filter(_ -> hasPacemakerStepsLeft());
  }
}
