package futago.operation.drill;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.StaleData;
import futago.engine.Plan;
import futago.engine.RunOutcome;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.action.ActionOperation;
import futago.operation.action.ActionRequest;
import futago.operation.action.ClusterOutput;
import futago.operation.drill.DrillStep.AskPowerOn;
import futago.operation.drill.DrillStep.AwaitAhead;
import futago.operation.drill.DrillStep.AwaitService;
import futago.operation.drill.DrillStep.Commands;
import futago.operation.drill.DrillStep.Move;
import futago.operation.drill.DrillStep.PowerOff;
import futago.operation.drill.DrillStep.PowerOn;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Executes the steps of a drill.
final class DrillStepExecutor {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final int ROWS_AHEAD = 5;

  private final DrillEnvironment environment;
  private final DrillLocks locks;
  private final DrillJournal journal;
  private final WriteTracker rows;
  private final Duration timeout;
  private final DrillObserver observer;

  DrillStepExecutor(
      DrillEnvironment environment,
      DrillLocks locks,
      DrillJournal journal,
      WriteTracker rows,
      Duration timeout,
      DrillObserver observer) {
    this.environment = environment;
    this.locks = locks;
    this.journal = journal;
    this.rows = rows;
    this.timeout = timeout;
    this.observer = observer;
  }

  /// Runs all steps in order, even if one fails.
  ///
  /// @return the first failure
  Optional<Finding> doAll(List<DrillStep> steps) throws InterruptedException {
    Optional<Finding> failure = Optional.empty();
    for (DrillStep step : steps) {
      Optional<Finding> now = execute(step);
      failure = failure.or(() -> now);
    }
    return failure;
  }

  /// Runs the steps in order and stops at the first failure.
  ///
  /// @return the failure
  Optional<Finding> doInOrder(List<DrillStep> steps) throws InterruptedException {
    for (DrillStep step : steps) {
      Optional<Finding> failure = execute(step);
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.empty();
  }

  private Optional<Finding> execute(DrillStep step) throws InterruptedException {
    try {
      return switch (step) {
        case Commands commands -> run(commands);
        case Move move -> run(move.proposal());
        case AwaitService _ ->
            await(rows::servedAgain, Message.of("drill.unmet.not-again", timeout.toSeconds()));
        case AwaitAhead ahead -> awaitAhead(ahead.node());
        case PowerOff off -> {
          rows.mark();
          power().off(off.node());
          yield Optional.empty();
        }
        case DrillStep.PullPlug pull -> {
          rows.mark();
          environment.plugs().orElseThrow().pullPlug(pull.node());
          yield Optional.empty();
        }
        case PowerOn on -> {
          power().on(on.node());
          yield Optional.empty();
        }
        // The phase message has already asked the user. The node's return shows up in the status.
        case AskPowerOn _ -> Optional.empty();
      };
    } catch (PowerException e) {
      return Optional.of(e.why());
    }
  }

  private PowerControl power() {
    return environment.power().orElseThrow();
  }

  private Optional<Finding> run(Commands commands) throws InterruptedException {
    ClusterContext cluster = environment.cluster();
    NodeSpec host = cluster.node(commands.node());
    Step step =
        StepBuilder.of("action.drill", host)
            .always()
            .runs(commands.actions())
            .readBy(new ClusterOutput());
    var plan =
        new Plan(
            cluster.spec(),
            cluster.spec().firstNode(),
            List.of(new Stage("action", List.of(step))),
            List.of(host));
    rows.mark();
    RunOutcome outcome =
        journal.execute(
            Proposal.ready(plan, List.of()), line -> observer.output(host.name(), line));
    return outcome instanceof RunOutcome.Failed failed
            && !(commands.mayDisconnect() && failed.failures().getFirst().isConnectionFailure())
        ? Optional.of(OperationResult.reasonFor(failed))
        : Optional.empty();
  }

  /// Runs a cluster action if it is possible in this status, and no other run has taken a lock.
  ///
  /// @return whether it ran and succeeded
  boolean tryAction(ActionRequest request, ClusterStatus status) throws InterruptedException {
    Optional<Proposal.Ready> action =
        new ActionOperation(request).propose(environment.cluster(), status).runnable();
    return locks.areHeld() && action.isPresent() && run(action.get()).isEmpty();
  }

  private Optional<Finding> run(Proposal.Ready action) throws InterruptedException {
    return switch (journal.execute(action, line -> observer.output("", line))) {
      case RunOutcome.Done _, RunOutcome.Cancelled _ -> Optional.empty();
      case RunOutcome.Refused refused -> Optional.of(OperationResult.reasonFor(refused));
      case RunOutcome.Failed failed -> Optional.of(OperationResult.reasonFor(failed));
    };
  }

  /// Waits until the cluster has marked the peer's data as stale, and then for a few more rows.
  private Optional<Finding> awaitAhead(String node) throws InterruptedException {
    Message late = Message.of("drill.unmet.not-ahead", node, timeout.toSeconds());
    Optional<Finding> failure = await(() -> isNewest(node), late);
    rows.mark();
    return failure.isPresent() ? failure : await(() -> rows.written() >= ROWS_AHEAD, late);
  }

  private boolean isNewest(String node) throws InterruptedException {
    return observer.poll().oldData().flatMap(StaleData::newestOn).filter(node::equals).isPresent();
  }

  private Optional<Finding> await(Check check, Message late) throws InterruptedException {
    Duration end = environment.time().now().plus(timeout);
    while (!check.holds()) {
      if (environment.time().now().compareTo(end) >= 0) {
        return Optional.of(new Finding(late, Message.of("drill.refused.wait")));
      }
      environment.time().sleepUntil(environment.time().now().plus(POLL_INTERVAL));
    }
    return Optional.empty();
  }

  private interface Check {
    boolean holds() throws InterruptedException;
  }
}
