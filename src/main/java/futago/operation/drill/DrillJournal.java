package futago.operation.drill;

import futago.engine.EventListener;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.RunSummary;
import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.operation.ClusterContext;
import futago.operation.OperationRun;
import futago.operation.Proposal;
import futago.spec.NodeSpec;
import futago.stage.Change;
import futago.text.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Runs the commands and cluster actions of one drill on the engine, and records them with the
/// drill's phases and outcome as a single run.
final class DrillJournal {
  private final ClusterContext cluster;
  private final String name;
  private final OperationRun run;
  private final String node;
  private final StepId step;
  private final List<RunSummary> parts = new CopyOnWriteArrayList<>();

  /// The drill, from its first write to its result.
  interface Choreography {
    DrillResult run() throws InterruptedException;
  }

  /// @param state the state directory for the journal; empty writes none
  DrillJournal(ClusterContext cluster, String name, DrillPlan.Ready plan, Optional<Path> state) {
    this.cluster = cluster;
    this.name = name;
    this.run = new OperationRun(cluster, name, state);
    this.node = plan.active();
    this.step = StepId.of("action.drill@" + node);
  }

  /// Runs the drill between the start and the end of its journal.
  DrillResult record(Choreography drill) throws InterruptedException {
    Instant start = cluster.clock().instant();
    List<String> nodes = cluster.spec().nodes().stream().map(NodeSpec::name).toList();
    run.record(
        new RunEvent.RunStarted(
            start, cluster.spec().name(), nodes, List.of(step), Optional.of(name)));
    Optional<DrillResult> result = Optional.empty();
    try {
      result = Optional.of(drill.run());
      return result.get();
    } finally {
      Instant end = cluster.clock().instant();
      run.record(new RunEvent.RunFinished(end, outcome(result, Duration.between(start, end))));
    }
  }

  private RunOutcome outcome(Optional<DrillResult> result, Duration duration) {
    RunSummary summary = RunSummary.total(parts, duration);
    if (result.isEmpty()) {
      return new RunOutcome.Cancelled(summary, step);
    }
    Optional<Message> unmet = Change.joined(result.get().unmet());
    if (unmet.isEmpty()) {
      return new RunOutcome.Done(summary);
    }
    var failure =
        new StepFailure(
            step,
            node,
            Optional.empty(),
            Optional.empty(),
            "",
            "",
            unmet.get(),
            Message.of("drill.refused.wait"));
    run.record(new RunEvent.Failed(cluster.clock().instant(), failure));
    return new RunOutcome.Failed(summary, List.of(failure));
  }

  /// Records the start of a phase. Phases also cover what is done without a command, such as a
  /// power cut.
  void onEvent(DrillEvent event) {
    if (event instanceof DrillEvent.PhaseBegan phase) {
      run.record(new RunEvent.Noticed(cluster.clock().instant(), step, node, phase.message()));
    }
  }

  /// Runs a plan under the drill's locks.
  ///
  /// @param output receives the lines that the commands print
  RunOutcome execute(Proposal.Ready proposal, Consumer<String> output) throws InterruptedException {
    RunOutcome outcome = run.executePart(proposal, EventListener.ofOutput(output));
    parts.add(outcome.summary());
    if (Thread.interrupted() || outcome instanceof RunOutcome.Cancelled) {
      throw new InterruptedException("the drill was stopped");
    }
    return outcome;
  }

  /// Returns why the journal is missing or incomplete, if it is.
  Optional<Message> problem() {
    return run.journalProblem();
  }
}
