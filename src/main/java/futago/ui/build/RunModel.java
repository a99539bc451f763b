package futago.ui.build;

import futago.engine.Plan;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.Step;
import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.engine.StepOutcome;
import futago.engine.StepState;
import futago.ui.build.NodePaneModel.Activity.Kind;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The status of a plan's steps, derived from run events. Use on the JavaFX thread only, except for
/// {@link #writer}.
public final class RunModel {
  /// The latest statuses. Views see them at the next {@link #refresh}, so that a quick step causes
  /// one update instead of four.
  private final Map<StepId, StepStatus> latest = new LinkedHashMap<>();

  private final Map<StepId, Value<StepStatus>> statuses = new LinkedHashMap<>();
  private final Map<String, NodePaneModel> panes = new LinkedHashMap<>();
  private final PaneWriter writer;
  private final Roles roles;

  /// The steps that a run has completed. A dry run only predicts that a step has nothing to do.
  private final Set<StepId> visited = new HashSet<>();

  private final Value<Phase> phase = new Value<>(Phase.IDLE);
  private final Value<Optional<StepId>> active = new Value<>(Optional.empty());
  private final Value<Optional<RunOutcome>> outcome = new Value<>(Optional.empty());
  private final ReadOnlyIntegerWrapper completedCount = new ReadOnlyIntegerWrapper(this, "past");
  private final ReadOnlyIntegerWrapper changes = new ReadOnlyIntegerWrapper(this, "changes");
  private final Set<StepId> checkedSteps = new HashSet<>();
  private boolean isRepeating;
  private Duration took = Duration.ZERO;
  private Optional<Instant> started = Optional.empty();

  /// The current step. Views are updated only with the latest value at each refresh.
  private Optional<StepId> currentStep = Optional.empty();

  /// The phase of the current run.
  public enum Phase {
    IDLE,
    /// A dry run is checking the nodes without changing them.
    LOOKING,
    RUNNING,
    /// The user has requested a stop, and running commands are finishing.
    STOPPING
  }

  public RunModel(Plan plan) {
    for (Step step : plan.steps()) {
      latest.put(step.id(), StepStatus.WAITING);
      statuses.put(step.id(), new Value<>(StepStatus.WAITING));
    }
    roles = new Roles(plan.act().name());
    // The node that is active at first is on the left.
    Stream.concat(Stream.of(plan.act(), plan.sby()), plan.hosts().stream())
        .forEach(host -> panes.computeIfAbsent(host.name(), _ -> new NodePaneModel(host)));
    writer = new PaneWriter(Map.copyOf(panes));
  }

  public ReadOnlyObjectProperty<StepStatus> status(StepId step) {
    return statuses.get(step);
  }

  /// All steps in order.
  public List<StepId> steps() {
    return List.copyOf(latest.keySet());
  }

  /// The panes of ACT, of SBY, and of the witness if the plan involves it.
  public List<NodePaneModel> panes() {
    return List.copyOf(panes.values());
  }

  public ReadOnlyObjectProperty<Phase> phase() {
    return phase;
  }

  /// The step that is currently running.
  public ReadOnlyObjectProperty<Optional<StepId>> active() {
    return active;
  }

  /// The outcome of the last run; empty during a run.
  public ReadOnlyObjectProperty<Optional<RunOutcome>> outcome() {
    return outcome;
  }

  /// The number of completed or skipped steps.
  public ReadOnlyIntegerProperty completedCount() {
    return completedCount.getReadOnlyProperty();
  }

  /// A counter that increases once per batch of status changes, for views that observe many steps.
  public ReadOnlyIntegerProperty changes() {
    return changes.getReadOnlyProperty();
  }

  /// The start time of the current run.
  public Optional<Instant> started() {
    return started;
  }

  /// The total duration of all runs, excluding dry runs.
  public Duration took() {
    return took;
  }

  /// The first step that is still to run; empty if none is left.
  public Optional<StepId> next() {
    return latest.entrySet().stream()
        .filter(entry -> !entry.getValue().isCompleted())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /// The last output lines of each step.
  public StepOutputs outputs() {
    return writer.outputs();
  }

  /// Whether all steps were done before the last run, which has only shown one of them again.
  public boolean isRepeating() {
    return isRepeating;
  }

  /// Which node is active.
  public Roles roles() {
    return roles;
  }

  /// Whether a run has completed the step, or the user has skipped it.
  boolean isVisited(StepId step) {
    return visited.contains(step) || latest.get(step) == StepStatus.SKIPPED;
  }

  /// Whether the step has nothing to do although an earlier step is still to run.
  public boolean isNotNeeded(StepId step) {
    return latest.get(step) == StepStatus.ALREADY_DONE && steps().indexOf(step) > position();
  }

  /// The number of steps before the first that is still to run.
  public int position() {
    return next().map(steps()::indexOf).orElse(latest.size());
  }

  /// The steps that the user has skipped.
  public Set<StepId> skipped() {
    return latest.entrySet().stream()
        .filter(entry -> entry.getValue() == StepStatus.SKIPPED)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /// Marks a step as skipped.
  public void skip(StepId step) {
    set(step, StepStatus.SKIPPED);
    publish();
    outcome.set(Optional.empty());
    panes.values().forEach(NodePaneModel::reset);
  }

  /// Prepares for a run or a dry run.
  public void begin(boolean dryRun) {
    isRepeating = !dryRun && next().isEmpty();
    outcome.set(Optional.empty());
    phase.set(dryRun ? Phase.LOOKING : Phase.RUNNING);
    checkedSteps.clear();
    // A dry run would flood the panes with what the stage list already shows.
    writer.quiet(dryRun);
    panes.values().forEach(NodePaneModel::reset);
  }

  /// Records that the user has requested a stop.
  public void stopping() {
    phase.set(Phase.STOPPING);
  }

  /// Records that the run has ended, even if its final event never arrived.
  public void ended() {
    phase.set(Phase.IDLE);
    currentStep = Optional.empty();
    active.set(currentStep);
    started = Optional.empty();
    panes.values().forEach(NodePaneModel::idle);
  }

  /// Applies a run event.
  public void apply(RunEvent event) {
    switch (event) {
      case RunEvent.RunStarted run -> started = Optional.of(run.at());
      case RunEvent.Started begun -> begun(begun);
      case RunEvent.Checked checked -> checked(checked);
      case RunEvent.ActionStarted action -> {
        set(action.step(), StepStatus.RUNNING);
        pane(action.node()).ifPresent(pane -> pane.setActivity(Kind.WORKING, action.at()));
      }
      case RunEvent.Progressed progressed ->
          pane(progressed.node()).ifPresent(pane -> pane.progressed(progressed));
      case RunEvent.Verified verified -> pane(verified.node()).ifPresent(NodePaneModel::idle);
      case RunEvent.Inspected result -> roles.read(result.lines());
      case RunEvent.Failed failed -> failed(failed.at(), failed.failure());
      case RunEvent.Finished finished -> finished(finished);
      case RunEvent.RunFinished finished -> {
        if (phase.get() != Phase.LOOKING) {
          took = took.plus(finished.outcome().summary().duration());
        }
        // Publish the last step before the outcome, so that views following the run are already
        // there.
        publish();
        active.set(currentStep);
        currentStep = Optional.empty();
        outcome.set(Optional.of(finished.outcome()));
        panes.values().forEach(NodePaneModel::idle);
      }
      case RunEvent.OutputLine _,
          RunEvent.OutputOmitted _,
          RunEvent.Delayed _,
          RunEvent.Noticed _,
          RunEvent.ActionFinished _ -> {}
    }
  }

  /// Publishes the statuses, the current step and the new output to the views.
  void refresh() {
    publish();
    active.set(currentStep);
    panes.values().forEach(NodePaneModel::refresh);
  }

  /// The writer of the panes' lines, for use on the thread that emits events.
  PaneWriter writer() {
    return writer;
  }

  private void begun(RunEvent.Started begun) {
    pane(begun.node()).ifPresent(pane -> pane.setActivity(Kind.CHECKING, begun.at()));
    if (phase.get() != Phase.LOOKING) {
      set(begun.step(), StepStatus.CHECKING);
      currentStep = Optional.of(begun.step()).filter(latest::containsKey).or(() -> currentStep);
    } else if (checkedSteps.add(begun.step())) {
      set(begun.step(), StepStatus.CHECKING);
    }
  }

  /// In a dry run, the worst check result is the step's status. A real run sets it from later
  /// events.
  private void checked(RunEvent.Checked checked) {
    if (phase.get() != Phase.LOOKING) {
      return;
    }
    StepStatus before = latest.get(checked.step());
    set(
        checked.step(),
        switch (checked.state()) {
          case StepState.Satisfied _ ->
              before == StepStatus.CHECKING ? StepStatus.ALREADY_DONE : before;
          case StepState.Missing _ -> before == StepStatus.REFUSED ? before : StepStatus.WAITING;
          case StepState.Conflict _ -> StepStatus.REFUSED;
        });
  }

  private void failed(Instant at, StepFailure failure) {
    set(failure.step(), StepStatus.FAILED);
    pane(failure.node()).ifPresent(pane -> pane.setActivity(Kind.FAILED, at));
  }

  private void finished(RunEvent.Finished finished) {
    set(
        finished.step(),
        switch (finished.outcome()) {
          case SATISFIED -> StepStatus.ALREADY_DONE;
          case APPLIED -> StepStatus.DONE;
          case FAILED -> StepStatus.FAILED;
          case REFUSED -> StepStatus.REFUSED;
          case CANCELLED -> StepStatus.STOPPED;
        });
    if (finished.outcome() == StepOutcome.SATISFIED || finished.outcome() == StepOutcome.APPLIED) {
      visited.add(finished.step());
      roles.finished(finished.step());
    }
    panes.values().forEach(NodePaneModel::idle);
  }

  private void set(StepId step, StepStatus status) {
    latest.replace(step, status);
  }

  private void publish() {
    boolean changed = false;
    for (Map.Entry<StepId, StepStatus> each : latest.entrySet()) {
      Value<StepStatus> shown = statuses.get(each.getKey());
      changed |= shown.get() != each.getValue();
      shown.set(each.getValue());
    }
    if (changed) {
      completedCount.set((int) latest.values().stream().filter(StepStatus::isCompleted).count());
      changes.set(changes.get() + 1);
    }
  }

  private Optional<NodePaneModel> pane(String node) {
    return Optional.ofNullable(panes.get(node));
  }
}
