package futago.engine;

import futago.remote.LockHolder;
import futago.remote.NodeLocks;
import futago.remote.RemoteNode;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Brings the nodes to the state that a plan describes. Each step is checked on its nodes, applied
/// where needed, and verified after all of its nodes have finished. The nodes work in parallel. A
/// runner can be used only once.
///
/// Before the first change, both nodes are locked against other runs until this run ends.
///
/// All steps are also checked before the first change, and any conflict that the user has not
/// confirmed ends the run. Futago therefore never overwrites something that it does not own without
/// asking.
///
/// If a run fails or is canceled after it has locked the nodes, the plan's cleanup steps run.
public final class Runner {
  private final Plan plan;
  private final Map<String, RemoteNode> connections;
  private final EventListener listener;
  private final RunOptions options;
  private final Clock clock;
  private final List<Step> steps;

  /// Replaced when the cleanup starts, which must run although the run was canceled.
  private volatile Cancellation cancellation;

  private final NodeLocks locks;

  /// Creates a runner for one run.
  ///
  /// @param connections the connections to all hosts of the plan, by name; the runner does not
  ///   close them
  /// @param options selects the steps and confirms conflicts
  /// @param clock used for event timestamps and timeouts
  /// @throws NoSuchStepException if the options name steps that the plan does not have
  /// @throws IllegalArgumentException if a host has no connection
  public Runner(
      Plan plan,
      Map<String, RemoteNode> connections,
      EventListener listener,
      RunOptions options,
      Clock clock)
      throws NoSuchStepException {
    this.plan = plan;
    this.connections = Map.copyOf(connections);
    this.listener = listener;
    this.options = options;
    this.clock = clock;
    this.cancellation = new Cancellation(options.pace());
    this.locks =
        new NodeLocks(
            LockHolder.forCurrentProcess(
                plan.operation().orElse(plan.spec().name()), clock.instant()),
            options.pace(),
            this::cancel);
    this.steps = options.stepsOf(plan);
    for (String node : names()) {
      if (!connections.containsKey(node)) {
        throw new IllegalArgumentException("no connection to " + node);
      }
    }
  }

  /// Cancels the run. The first call lets running commands finish; the second aborts them
  /// immediately. Thread-safe.
  public void cancel() {
    cancellation.request();
  }

  /// Runs until the end or until a step cannot be completed. All events have been delivered when
  /// this method returns. Interrupting the calling thread aborts running commands, and the
  /// interrupt flag stays set.
  ///
  /// @throws IllegalStateException if the listener threw, with its exception as cause
  public RunOutcome run() {
    return execute(StepLoop::run);
  }

  /// Like {@link #run}, but takes no locks. This is for a caller that holds them already, and for
  /// steps that must not block other runs.
  public RunOutcome runWithoutLocks() {
    return execute(loop -> loop.withoutLocks().run());
  }

  /// Checks all steps without changing anything, and reports their states as events. The outcome is
  /// `Done` if a run could start, or `Refused` if a conflict would stop it.
  ///
  /// @throws IllegalStateException if the listener threw, with its exception as cause
  public RunOutcome dryRun() {
    return execute(StepLoop::dryRun);
  }

  private RunOutcome execute(Function<StepLoop, Function<RunSummary, RunOutcome>> mode) {
    var masker = Masker.of(plan, options.secrets());
    var counter = new RunCounter();
    var meter = new RemoteMeter();
    try (var queue = new EventQueue(listener, this::cancel)) {
      var reporter = new Reporter(queue, clock, masker, counter);
      Instant start = reporter.now();
      reporter.emit(at ->
          new RunEvent.RunStarted(
              at,
              plan.spec().name(),
              names(),
              steps.stream().map(Step::id).toList(),
              plan.operation()));
      Function<RunSummary, RunOutcome> outcomeBuilder;
      try {
        outcomeBuilder = mode.apply(createLoop(steps, reporter, meter, counter));
        RunOutcome beforeCleanup = outcomeBuilder.apply(counter.summary(meter, Duration.ZERO));
        if (beforeCleanup instanceof RunOutcome.Cancelled cancelled) {
          reportLostLock(reporter, cancelled.next());
        }
        if (!(beforeCleanup instanceof RunOutcome.Done)) {
          cleanUp(beforeCleanup instanceof RunOutcome.Cancelled, reporter, meter, counter);
        }
      } finally {
        locks.release();
      }
      RunOutcome outcome = outcomeBuilder.apply(counter.summary(meter, reporter.since(start)));
      reporter.emit(at -> new RunEvent.RunFinished(at, outcome));
      return outcome;
    }
  }

  /// Explains a cancellation that the user did not request.
  private void reportLostLock(Reporter reporter, StepId step) {
    locks
        .lostOn()
        .ifPresent(node ->
            reporter.emit(
                at -> new RunEvent.Noticed(at, step, node, Message.of("engine.lock-lost", node))));
  }

  /// Runs each cleanup step, even if another one fails. Their events are reported, but the run
  /// keeps its outcome. Without its locks, the run must not change the nodes.
  private void cleanUp(boolean canceled, Reporter reporter, RemoteMeter meter, RunCounter counter) {
    if (!locks.areAcquired() || locks.lostOn().isPresent()) {
      return;
    }
    boolean interrupted = Thread.interrupted();
    cancellation = new Cancellation(options.pace());
    for (Step step : plan.steps()) {
      if (step.runsAfterFailure() && (canceled || !step.needsCancellation())) {
        var _ = createLoop(List.of(step), reporter, meter, counter).run();
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private StepLoop createLoop(
      List<Step> selected, Reporter reporter, RemoteMeter meter, RunCounter counter) {
    var nodes = new HashMap<String, MeteredNode>();
    connections.forEach((name, node) -> nodes.put(name, new MeteredNode(name, node, meter)));
    var failures = new FailureFactory(reporter.masker(), new Diagnosis(options.hasText()));
    var context = new RunContext(nodes, reporter, failures, cancellation, locks);
    return new StepLoop(plan, selected, options.confirmations(), context, counter);
  }

  private List<String> names() {
    return plan.hosts().stream().map(NodeSpec::name).toList();
  }
}
