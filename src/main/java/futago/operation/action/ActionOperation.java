package futago.operation.action;

import futago.cluster.health.ClientFindings;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.engine.Guard;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A cluster action as an operation: one step for each node's commands, and a final step that
/// checks the outcome.
public record ActionOperation(ActionRequest request) implements Operation {
  private static final String STAGE = "action";

  /// How long a guard waits for the cluster to settle.
  private static final Duration SETTLE = Duration.ofSeconds(30);

  @Override
  public String name() {
    return switch (request) {
      case ActionRequest.Switchover _ -> "switchover";
      case ActionRequest.Standby standby -> "standby " + standby.node();
      case ActionRequest.Online online -> "online " + online.node();
      case ActionRequest.Cleanup _ -> "cleanup";
      case ActionRequest.Maintenance maintenance ->
          maintenance.on() ? "maintenance on" : "maintenance off";
      case ActionRequest.Reconnect _ -> "reconnect";
      case ActionRequest.MakeRoom _ -> "make-room";
      case ActionRequest.Repair repair -> "repair " + repair.victim();
      case ActionRequest.ServeOldData serve -> "serve-old-data " + serve.node();
    };
  }

  @Override
  public Proposal propose(ClusterContext cluster) throws InterruptedException {
    ClusterStatus status = cluster.status();
    try {
      PlannedAction action = Planner.plan(cluster.spec(), request, status);
      for (PlannedAction.Work work : action.work()) {
        Optional<ReadinessCheck> check = readinessCheck(cluster, work);
        Optional<Finding> obstacle = check.isPresent() ? check.get().obstacle() : Optional.empty();
        if (obstacle.isPresent()) {
          return new Proposal.Refused(obstacle.get(), false);
        }
      }
      return proposal(cluster, action, status);
    } catch (ActionRefusedException e) {
      return e.proposal();
    }
  }

  /// Makes the proposal for a status that has been read already. Contacts no node; whether the
  /// target of a switchover is ready is checked when the plan runs.
  public Proposal propose(ClusterContext cluster, ClusterStatus status) {
    try {
      return proposal(cluster, Planner.plan(cluster.spec(), request, status), status);
    } catch (ActionRefusedException e) {
      return e.proposal();
    }
  }

  /// Converts a planned action. The plan locks only the nodes that run commands, so the other node
  /// may be absent.
  private static Proposal proposal(
      ClusterContext cluster, PlannedAction action, ClusterStatus status) {
    var freeSpace = new FreeSpaceOutput();
    boolean makesRoom = action.request() instanceof ActionRequest.MakeRoom;
    Guard stillAsConfirmed =
        cluster.refusingGuard(SETTLE, new ConfirmedAction(cluster.spec(), action)::refusal);
    var steps = new ArrayList<Step>();
    for (PlannedAction.Work work : action.work()) {
      StepBuilder step =
          StepBuilder.of(STAGE + "." + work.step(), cluster.node(work.node()))
              .always()
              .runs(work.commands())
              .readBy(makesRoom ? freeSpace : readerOf(work, action));
      if (steps.isEmpty()) {
        step.guardedBy(stillAsConfirmed);
      }
      readinessCheck(cluster, work).ifPresent(step::guardedBy);
      steps.add(step);
    }
    List<NodeSpec> nodes =
        action.work().stream().map(work -> cluster.node(work.node())).distinct().toList();
    var outcome = new OutcomeGuard(cluster, action);
    steps.add(StepBuilder.of(STAGE + ".check").on(nodes.getFirst()).always().guardedBy(outcome));
    NodeSpec act = status.groupOn().map(cluster::node).orElse(cluster.spec().act());
    var plan = new Plan(cluster.spec(), act, List.of(new Stage(STAGE, steps)), nodes);
    Proposal.Ready ready =
        Proposal.ready(plan, List.of(action.expectation()))
            .concluding(
                () ->
                    Stream.concat(
                            outcome.summary(),
                            makesRoom ? freeSpace.report().stream() : Stream.<Message>empty())
                        .toList());
    return action.differences().refusing(ready);
  }

  private static Optional<ReadinessCheck> readinessCheck(
      ClusterContext cluster, PlannedAction.Work work) {
    return work.handover()
        .map(move -> new ReadinessCheck(cluster, move.programs(), work.node(), move.target()));
  }

  private static ClusterOutput readerOf(PlannedAction.Work work, PlannedAction action) {
    return work.step().equals("move")
        ? new MoveOutput(action.groupWillBeOn().orElseThrow())
        : new ClusterOutput();
  }

  /// Judges the action by the cluster status, and remembers that status for the summary.
  private static final class OutcomeGuard implements Guard {
    private final ClusterContext cluster;
    private final PlannedAction action;
    private volatile ClusterStatus after;

    OutcomeGuard(ClusterContext cluster, PlannedAction action) {
      this.cluster = cluster;
      this.action = action;
    }

    @Override
    public Optional<Guard.Obstacle> evaluate() throws InterruptedException {
      after = cluster.status();
      Optional<Finding> clients = ActionVerdict.clientFailure(action, after);
      boolean isTemporary = clients.isPresent() || ActionVerdict.isStartPending(action, after);
      return ActionVerdict.unmetPostcondition(action, after)
          .or(() -> clients)
          .map(why -> new Guard.Obstacle(why.what(), why.remedy(), isTemporary));
    }

    /// The client checks need a moment to notice a database that has just started. The start itself
    /// can include crash recovery.
    @Override
    public Duration timeout() {
      return ActionVerdict.leavesStartToPacemaker(action) ? ActionCommands.MOVE_TIMEOUT : SETTLE;
    }

    Stream<Message> summary() {
      return Stream.concat(
          Stream.of(ActionVerdict.summary(action.request(), after)),
          ClientFindings.ofForcedStops(after).map(Finding::what));
    }
  }
}
