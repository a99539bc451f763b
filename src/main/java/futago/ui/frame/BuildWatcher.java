package futago.ui.frame;

import futago.cluster.model.Finding;
import futago.engine.StepId;
import futago.practice.workshop.Protection;
import futago.text.Message;
import futago.ui.build.RunModel;
import futago.ui.build.StepStatus;
import futago.ui.cluster.ClusterModel;
import futago.ui.cluster.ClusterModel.Build.Kind;
import futago.ui.theme.Value;
import futago.ui.workshop.WorkshopState;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.WeakChangeListener;

/// Tells the Cluster page which installation steps are running, so that it reports them as progress
/// and not as a fault.
final class BuildWatcher {
  private final InstallSession session;
  private final RunModel run;
  private final ClusterModel cluster;
  private final Value<Optional<Protection.Change>> change;
  private final boolean isPractice;

  /// The last step that had something to do. Most steps of a changed protection have nothing.
  private Optional<StepId> lastChanging = Optional.empty();

  /// A strong reference to the listener, which the change holds only weakly.
  private final ChangeListener<Object> onChange = (_, _, _) -> update();

  /// @param workshop the state of a practice cluster
  BuildWatcher(InstallSession session, ClusterModel cluster, Optional<WorkshopState> workshop) {
    this.session = session;
    this.run = session.work().run();
    this.cluster = cluster;
    this.change =
        workshop.map(WorkshopState::change).orElseGet(() -> new Value<>(Optional.empty()));
    this.isPractice = workshop.isPresent();
    change.addListener(new WeakChangeListener<>(onChange));
    run.changes().addListener(onChange);
    run.phase()
        .addListener((_, _, phase) -> {
          if (phase == RunModel.Phase.IDLE) {
            lastChanging = Optional.empty();
            change.set(Optional.empty());
          }
          update();
        });
    update();
  }

  /// The change of the protection that the steps make, if any.
  Optional<Protection.Change> change() {
    return change.get();
  }

  /// The titles of the steps that have changed something.
  List<Message> changedSteps() {
    return run.steps().stream()
        .filter(step -> run.status(step).get() == StepStatus.DONE)
        .map(StepId::title)
        .toList();
  }

  /// Whether the database is new, and Pacemaker has not started it yet.
  private boolean isInstalling() {
    return change.get().isEmpty()
        && session.hasPacemakerStepsLeft()
        && run.status(StepId.of("postgresql.initdb")).get() != StepStatus.ALREADY_DONE;
  }

  private void update() {
    lastChanging =
        run.steps().stream()
            .filter(step -> run.status(step).get() == StepStatus.RUNNING)
            .findFirst()
            .or(() -> lastChanging);
    Message what =
        change
            .get()
            .map(Protection.Change::doing)
            .orElse(Message.of("ui.cluster.building", run.position(), run.steps().size()));
    if (session.isChangingNodes() || change.get().isPresent()) {
      Message step =
          lastChanging.map(StepId::title).orElse(Message.of("ui.cluster.building.checking"));
      cluster.setBuild(
          Optional.of(
              new ClusterModel.Build(
                  new Finding(what, step), isInstalling() ? Kind.INSTALLING : Kind.CHANGING)));
    } else {
      // On the user's own hosts, steps are also pending if a running cluster has stopped.
      boolean isPaused = isInstalling() && (isPractice || run.took().isPositive());
      cluster.setBuild(
          Optional.of(
                  new ClusterModel.Build(
                      new Finding(what, Message.of("ui.cluster.building.paused")), Kind.PAUSED))
              .filter(_ -> isPaused));
    }
  }
}
