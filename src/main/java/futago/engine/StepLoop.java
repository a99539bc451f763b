package futago.engine;

import futago.command.Action;
import futago.command.Facts;
import futago.remote.NodeLock;
import futago.remote.NodeLocks;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.NodeSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Checks, applies and verifies the steps of one run, in order.
final class StepLoop {
  /// Builds the outcome of a run once its summary is known.
  private interface OutcomeBuilder extends Function<RunSummary, RunOutcome> {}

  private final Plan plan;
  private final List<Step> steps;
  private final Confirmations confirmations;
  private final RunContext context;
  private final RunCounter counter;
  private final StepChecker answers;
  private final Reporter reporter;

  /// The index of the first step for which the probe results are missing or stale.
  private int probedUntil;

  private boolean needsLocks = true;

  /// Stale locks that this run has broken and not yet reported.
  private List<NodeLocks.Replaced> replacedLocks = List.of();

  /// The number of steps to probe in the next batch. Applying a step can invalidate the results for
  /// later steps, so it resets this to 1. The batch size doubles while steps turn out to be
  /// satisfied.
  private int batchSize = 1;

  StepLoop(
      Plan plan,
      List<Step> steps,
      Confirmations confirmations,
      RunContext context,
      RunCounter counter) {
    this.plan = plan;
    this.steps = steps;
    this.confirmations = confirmations;
    this.context = context;
    this.counter = counter;
    this.answers = new StepChecker(plan, confirmations, context, counter);
    this.reporter = context.reporter();
  }

  StepLoop withoutLocks() {
    needsLocks = false;
    return this;
  }

  Function<RunSummary, RunOutcome> run() {
    Optional<OutcomeBuilder> earlyExit = probeAll().or(this::refuseUpFront);
    if (earlyExit.isPresent()) {
      return earlyExit.get();
    }
    for (int i = 0; i < steps.size(); i++) {
      if (context.cancellation().requested()) {
        return cancelledAt(steps.get(i));
      }
      if (i >= probedUntil) {
        earlyExit = probe(i, Math.min(steps.size(), i + batchSize));
        batchSize *= 2;
      }
      Optional<OutcomeBuilder> exit = earlyExit.isPresent() ? earlyExit : runStep(i);
      if (exit.isPresent()) {
        return exit.get();
      }
    }
    return RunOutcome.Done::new;
  }

  /// Checks all steps without applying any.
  Function<RunSummary, RunOutcome> dryRun() {
    Optional<OutcomeBuilder> earlyExit = probeAll();
    if (earlyExit.isPresent()) {
      return earlyExit.get();
    }
    var refusals = new ArrayList<Refusal>();
    for (Step step : steps) {
      Map<NodeSpec, List<StepState>> states = answers.states(step);
      announce(step, states);
      refusals.addAll(answers.refusals(step, states));
    }
    return refusals.isEmpty() ? RunOutcome.Done::new : refused(refusals);
  }

  private Optional<OutcomeBuilder> probeAll() {
    return probe(0, steps.size()).or(() -> reprobeIfConflict(0, steps.size()));
  }

  /// Probes again before refusing. While Pacemaker is moving a resource, it can briefly look like a
  /// conflict, for example if a file system is mounted between two commands of one probe.
  private Optional<OutcomeBuilder> reprobeIfConflict(int from, int until) {
    return answers.hasUnconfirmedConflict(steps.subList(from, until))
        ? reprobe(from, until)
        : Optional.empty();
  }

  private Optional<OutcomeBuilder> reprobe(int from, int until) {
    answers.forget();
    return probe(from, until);
  }

  private Optional<OutcomeBuilder> probe(int from, int until) {
    FanOut.Gathered<Facts> gathered = answers.probe(steps.subList(from, until));
    if (!gathered.failures().isEmpty()) {
      return Optional.of(failed(steps.get(from), gathered.failures()));
    }
    if (gathered.stopped()) {
      return Optional.of(cancelledAt(steps.get(from)));
    }
    probedUntil = until;
    return Optional.empty();
  }

  /// Reports the conflicts of all steps before the first change, so that a late conflict does not
  /// stop a half-finished run.
  private Optional<OutcomeBuilder> refuseUpFront() {
    var refusals = new ArrayList<Refusal>();
    for (Step step : steps) {
      Map<NodeSpec, List<StepState>> states = answers.states(step);
      List<Refusal> ofStep = answers.refusals(step, states);
      if (!ofStep.isEmpty()) {
        Instant start = announce(step, states);
        finished(step, StepOutcome.REFUSED, start);
        refusals.addAll(ofStep);
      }
    }
    return refusals.isEmpty() ? Optional.empty() : Optional.of(refused(refusals));
  }

  /// Checks a step and applies it on the nodes that need it.
  private Optional<OutcomeBuilder> runStep(int index) {
    Optional<OutcomeBuilder> earlyExit = reprobeIfConflict(index, index + 1);
    if (earlyExit.isPresent()) {
      return earlyExit;
    }
    Step step = steps.get(index);
    Map<NodeSpec, List<StepState>> states = answers.states(step);
    List<Refusal> refusals = answers.refusals(step, states);
    List<NodeSpec> todo = todo(step, states);
    if (needsLocks && !context.locks().areAcquired() && refusals.isEmpty() && !todo.isEmpty()) {
      // Probe again, because another run might have changed the nodes before they were locked.
      return lock(step).or(() -> reprobe(index, index + 1)).or(() -> runStep(index));
    }
    Instant start = announce(step, states);
    reportReplacedLocks(step);
    if (!refusals.isEmpty()) {
      finished(step, StepOutcome.REFUSED, start);
      return Optional.of(refused(refusals));
    }
    if (todo.isEmpty()) {
      if (index == steps.size() - 1) {
        new Inspector(context).show(step, plan.nodesOf(step));
      }
      finished(step, StepOutcome.SATISFIED, start);
      return Optional.empty();
    }
    answers.forget();
    probedUntil = index + 1;
    batchSize = 1;
    return apply(step, states, todo, start);
  }

  private List<NodeSpec> todo(Step step, Map<NodeSpec, List<StepState>> states) {
    boolean verifyAgain = step.verifiesOnly() && counter.appliedAny();
    return states.entrySet().stream()
        .filter(entry ->
            verifyAgain
                || !entry.getValue().stream().allMatch(StepState.Satisfied.class::isInstance))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Locks the nodes against other runs before the first change.
  private Optional<OutcomeBuilder> lock(Step step) {
    FailureFactory failures = context.failures();
    List<RemoteNode> nodes =
        plan.nodes().stream().map(node -> context.remote(node).node()).toList();
    try {
      List<NodeLocks.Refused> refused =
          context
              .locks()
              .acquire(
                  nodes, name -> confirmations.tokens().contains(NodeLock.confirmationToken(name)));

      replacedLocks = context.locks().replaced();
      return refused.isEmpty() ? Optional.empty() : Optional.of(inUse(step, refused.getFirst()));
    } catch (RemoteException e) {
      return Optional.of(
          failed(step, failures.remote(step.id(), e.node(), Optional.empty(), "", e)));
    } catch (NodeLock.LockFailedException e) {
      return Optional.of(failed(step, failures.probing(step.id(), e.node(), e.result())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of(cancelledAt(step));
    }
  }

  /// Reports broken locks once, after the start of the first step that needs a change.
  private void reportReplacedLocks(Step step) {
    replacedLocks.forEach(lock ->
        reporter.emit(at -> new RunEvent.Noticed(at, step.id(), lock.node(), lock.message())));
    replacedLocks = List.of();
  }

  private OutcomeBuilder inUse(Step step, NodeLocks.Refused by) {
    finished(step, StepOutcome.REFUSED, reporter.now());
    String token = by.held().stale() ? NodeLock.confirmationToken(by.node()) : "";
    var conflict = new StepState.Conflict(by.held().message(), token);
    return refused(List.of(new Refusal(step.id(), by.node(), conflict)));
  }

  private Optional<OutcomeBuilder> apply(
      Step step, Map<NodeSpec, List<StepState>> states, List<NodeSpec> todo, Instant start) {
    Phase perform = (work, node) -> work.perform(actions(step, node, states.get(node)));
    Phase verify = (work, node) -> work.verify(step.verification(node));
    var broken = new AtomicBoolean();
    FanOut.Gathered<Boolean> done =
        work(step, List.of(todo.getFirst()), broken, (work, _) -> work.await(step.guards()));
    if (done.succeeded()) {
      done = work(step, todo, broken, perform);
    }
    if (done.succeeded()) {
      // Verify only after all nodes have finished, because a postcondition can depend on both.
      done = work(step, plan.nodesOf(step), broken, verify);
    }
    if (!done.failures().isEmpty()) {
      finished(step, StepOutcome.FAILED, start);
      return Optional.of(failedWith(done.failures()));
    }
    if (done.stopped()) {
      finished(step, StepOutcome.CANCELLED, start);
      return Optional.of(cancelledAt(step));
    }
    new Inspector(context).show(step, plan.nodesOf(step));
    finished(step, StepOutcome.APPLIED, start);
    return Optional.empty();
  }

  /// Returns a node's actions, preceded by the cleanup for each conflict that the user confirmed.
  /// The only other conflict that can reach this point is the surviving side of a split brain.
  private List<Action> actions(Step step, NodeSpec node, List<StepState> states) {
    var actions = new ArrayList<Action>();
    for (StepState state : states) {
      if (state instanceof StepState.Conflict conflict && answers.isConfirmed(conflict)) {
        actions.addAll(step.conflictCleanup(node, conflict));
      }
    }
    actions.addAll(step.actions(node));
    return actions;
  }

  private interface Phase {
    void on(NodeExecutor work, NodeSpec node)
        throws StepFailedException, StoppedException, InterruptedException;
  }

  /// Runs one phase of a step on several nodes. If one node fails, the others finish their current
  /// command and stop.
  private FanOut.Gathered<Boolean> work(
      Step step, List<NodeSpec> nodes, AtomicBoolean broken, Phase phase) {
    BooleanSupplier stop = () -> broken.get() || context.cancellation().requested();
    FanOut.NodeTask<Boolean> task =
        node -> {
          try {
            phase.on(new NodeExecutor(step, context.remote(node), context, stop), node);
            return true;
          } catch (StepFailedException e) {
            broken.set(true);
            reportFailure(e.failure());
            throw e;
          }
        };
    return context.fanOut().onAll(nodes, task);
  }

  private Instant announce(Step step, Map<NodeSpec, List<StepState>> states) {
    Instant start = reporter.now();
    states.forEach((node, ofNode) -> {
      reporter.emit(at -> new RunEvent.Started(at, step.id(), node.name()));
      for (StepState state : ofNode) {
        StepState masked = reporter.masker().state(state);
        reporter.emit(at -> new RunEvent.Checked(at, step.id(), node.name(), masked));
      }
    });
    return start;
  }

  private void finished(Step step, StepOutcome outcome, Instant start) {
    reporter.emit(at -> new RunEvent.Finished(at, step.id(), outcome, reporter.since(start)));
  }

  private void reportFailure(StepFailure failure) {
    reporter.emit(at -> new RunEvent.Failed(at, failure));
  }

  private OutcomeBuilder failed(Step step, StepFailedException failure) {
    return failed(step, List.of(failure.failure()));
  }

  /// Reports a failure to probe or lock the nodes, which happens outside a step's actions.
  private OutcomeBuilder failed(Step step, List<StepFailure> failures) {
    failures.forEach(this::reportFailure);
    finished(step, StepOutcome.FAILED, reporter.now());
    return failedWith(failures);
  }

  private static OutcomeBuilder failedWith(List<StepFailure> failures) {
    return summary -> new RunOutcome.Failed(summary, failures);
  }

  /// Removes duplicate conflicts, because several steps can share a probe.
  private static OutcomeBuilder refused(List<Refusal> refusals) {
    var found = new HashSet<StepState.Conflict>();
    List<Refusal> once = refusals.stream().filter(each -> found.add(each.conflict())).toList();
    return summary -> new RunOutcome.Refused(summary, once);
  }

  private static OutcomeBuilder cancelledAt(Step step) {
    return summary -> new RunOutcome.Cancelled(summary, step.id());
  }
}
