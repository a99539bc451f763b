package futago.ui;

import futago.command.Action;
import futago.engine.EventListener;
import futago.engine.NoSuchStepException;
import futago.engine.Plan;
import futago.engine.Refusal;
import futago.engine.RunEvent;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.RunSummary;
import futago.engine.ShownAction;
import futago.engine.Step;
import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.engine.StepOutcome;
import futago.engine.StepState;
import futago.remote.OutputListener.Stream;
import futago.spec.NodeSpec;
import futago.text.Message;
import futago.ui.build.Runs;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;

/// A fake engine that emits run events without any node. By default, every step needs to be
/// applied, and each action prints output and succeeds.
public final class ScriptedRuns implements Runs {
  private final Plan plan;
  private final Set<StepId> done = new HashSet<>();
  private final Set<StepId> failing = new HashSet<>();
  private Optional<Refusal> conflict = Optional.empty();
  private Optional<StepId> haltAt = Optional.empty();
  private CountDownLatch halted = new CountDownLatch(1);
  private volatile boolean stop;
  private Instant now = Instant.now();
  private EventListener listener = _ -> {};

  public ScriptedRuns(Plan plan) {
    this.plan = plan;
  }

  /// Makes the step fail on its next run.
  public ScriptedRuns failing(String step) {
    failing.add(StepId.of(step));
    return this;
  }

  /// Makes the step report a conflict until the confirmation token `subject` is entered.
  public ScriptedRuns conflict(String step, String node, String subject, Message found) {
    conflict =
        Optional.of(new Refusal(StepId.of(step), node, new StepState.Conflict(found, subject)));
    return this;
  }

  /// Reports an existing file system on the example's disk until its token is entered.
  public ScriptedRuns conflictOfTheDisk() {
    return conflict(
        "drbd.disk",
        "alice",
        "alice:/dev/sdb1",
        Message.of("stage.conflict.file-system", "alice", "/dev/sdb1", "ext4"));
  }

  /// Pauses the step during its first action until {@link #goOn} is called or the run is stopped.
  public ScriptedRuns haltingAt(String step) {
    haltAt = Optional.of(StepId.of(step));
    halted = new CountDownLatch(1);
    return this;
  }

  /// Marks all steps before the given one as already done.
  public ScriptedRuns doneBefore(String step) {
    for (Step each : plan.steps()) {
      if (each.id().value().equals(step)) {
        break;
      }
      done.add(each.id());
    }
    return this;
  }

  /// Resumes the paused step.
  public void goOn() {
    halted.countDown();
  }

  @Override
  public Run begin(
      RunOptions options, boolean onlyLook, EventListener told, Consumer<Optional<Message>> ended) {
    stop = false;
    listener = told;
    Thread.ofPlatform()
        .daemon()
        .name("scripted-run")
        .start(() -> {
          try {
            run(options.stepsOf(plan), options.erase(), onlyLook);
            ended.accept(Optional.empty());
          } catch (NoSuchStepException e) {
            ended.accept(Optional.of(e.userMessage()));
          }
        });
    return () -> {
      stop = true;
      halted.countDown();
    };
  }

  private void tell(Function<Instant, RunEvent> event) {
    now = now.plusMillis(40);
    listener.onEvent(event.apply(now));
  }

  private void run(List<Step> steps, Set<String> erase, boolean onlyLook) {
    List<String> nodes = plan.spec().nodes().stream().map(NodeSpec::name).toList();
    List<StepId> ids = steps.stream().map(Step::id).toList();
    tell(at -> new RunEvent.RunStarted(at, plan.spec().name(), nodes, ids));
    RunOutcome outcome =
        steps.stream()
            .flatMap(step -> take(step, erase, onlyLook).stream())
            .findFirst()
            .orElseGet(() -> new RunOutcome.Done(summary(steps.size())));
    tell(at -> new RunEvent.RunFinished(at, outcome));
  }

  /// @return the outcome of the run, if the run ends at this step
  private Optional<RunOutcome> take(Step step, Set<String> erase, boolean onlyLook) {
    if (stop) {
      return Optional.of(new RunOutcome.Cancelled(summary(0), step.id()));
    }
    boolean satisfied = done.contains(step.id());
    Optional<Refusal> found = conflict.filter(each -> each.step().equals(step.id()) && !satisfied);
    for (NodeSpec node : plan.nodesOf(step)) {
      tell(at -> new RunEvent.Started(at, step.id(), node.name()));
      StepState state =
          satisfied
              ? StepState.satisfied()
              : found
                  .filter(each -> each.node().equals(node.name()))
                  .<StepState>map(Refusal::conflict)
                  .orElseGet(() -> StepState.missing("stage.missing.not-verified"));
      tell(at -> new RunEvent.Checked(at, step.id(), node.name(), state));
    }
    if (onlyLook) {
      return Optional.empty();
    }
    if (satisfied) {
      return finish(step, StepOutcome.SATISFIED, null);
    }
    if (found.isPresent() && !erase.contains(found.get().conflict().subject())) {
      return finish(
          step, StepOutcome.REFUSED, new RunOutcome.Refused(summary(0), List.of(found.get())));
    }
    return apply(step);
  }

  private Optional<RunOutcome> apply(Step step) {
    for (NodeSpec node : plan.nodesOf(step)) {
      int index = 0;
      for (Action action : step.actions(node)) {
        int number = ++index;
        ShownAction shown = ShownAction.of(action);
        tell(at -> new RunEvent.ActionStarted(at, step.id(), node.name(), number, shown));
        print(step, node, "reading the state of " + step.id());
        print(step, node, "done on " + node.name());
        if (haltAt.filter(step.id()::equals).isPresent() && isStoppedAt(step, node)) {
          return finish(
              step, StepOutcome.CANCELLED, new RunOutcome.Cancelled(summary(0), step.id()));
        }
        int status = failing.remove(step.id()) ? 1 : 0;
        Duration took = Duration.ofMillis(800);
        tell(at ->
            new RunEvent.ActionFinished(at, step.id(), node.name(), number, status, took, true));
        if (status != 0) {
          StepFailure failure = failure(step, node, shown);
          tell(at -> new RunEvent.Failed(at, failure));
          return finish(
              step, StepOutcome.FAILED, new RunOutcome.Failed(summary(0), List.of(failure)));
        }
      }
      tell(at -> new RunEvent.Verified(at, step.id(), node.name(), Duration.ofMillis(400)));
    }
    done.add(step.id());
    return finish(step, StepOutcome.APPLIED, null);
  }

  private void print(Step step, NodeSpec node, String line) {
    tell(at -> new RunEvent.OutputLine(at, step.id(), node.name(), Stream.OUT, line));
  }

  private boolean isStoppedAt(Step step, NodeSpec node) {
    Optional<Duration> left = Optional.of(Duration.ofSeconds(6));
    tell(at -> new RunEvent.Progressed(at, step.id(), node.name(), 50.4, left));
    try {
      halted.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return stop;
  }

  private static StepFailure failure(Step step, NodeSpec node, ShownAction action) {
    return new StepFailure(
        step.id(),
        node.name(),
        Optional.of(action),
        Optional.of(1),
        "E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 812 (apt-get)",
        "",
        Message.of("engine.failure.command", node.name(), "apt-get install", 1),
        Message.of("diagnosis.package-lock", node.name(), "Could not get lock"));
  }

  /// @param end the outcome of the run, or null if the run continues
  private Optional<RunOutcome> finish(Step step, StepOutcome outcome, RunOutcome end) {
    tell(at -> new RunEvent.Finished(at, step.id(), outcome, Duration.ofSeconds(1)));
    return Optional.ofNullable(end);
  }

  private static RunSummary summary(int applied) {
    return new RunSummary(
        0, applied, 0, applied, applied, Duration.ofSeconds(252), Duration.ofSeconds(240));
  }
}
