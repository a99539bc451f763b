package futago.cluster.action;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.engine.Guard;
import futago.engine.InstallStage;
import futago.engine.Plan;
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
    return propose(cluster, cluster.status());
  }

  /// Makes the proposal for a status that has been read already. Contacts no node.
  public Proposal propose(ClusterContext cluster, ClusterStatus status) {
    return switch (Planner.plan(cluster.spec(), request, status)) {
      case ActionPlan.Refused refused -> new Proposal.Refused(refused.why(), refused.retryable());
      case ActionPlan.NothingToDo nothing -> new Proposal.NothingToDo(nothing.message());
      case ActionPlan.Ready ready -> proposal(cluster, ready, status.groupOn());
    };
  }

  /// Converts a planned action. The plan locks only the nodes that run commands, so the other node
  /// may be absent.
  ///
  /// @param active the active node, if known; it only determines the badges on the slides
  static Proposal.Ready proposal(
      ClusterContext cluster, ActionPlan.Ready action, Optional<String> active) {
    var freeSpace = new FreeSpaceOutput();
    boolean makesRoom = action.request() instanceof ActionRequest.MakeRoom;
    var steps = new ArrayList<Step>();
    for (ActionPlan.Work work : action.work()) {
      StepBuilder step =
          StepBuilder.of(STAGE + "." + work.step(), cluster.node(work.node()))
              .always()
              .runs(work.commands())
              .readBy(makesRoom ? freeSpace : new ClusterOutput());
      steps.add(
          steps.isEmpty() && givesUpData(action.request())
              ? step.guardedBy(stillAsConfirmed(cluster, action))
              : step);
    }
    List<NodeSpec> nodes =
        action.work().stream().map(work -> cluster.node(work.node())).distinct().toList();
    var outcome = new OutcomeGuard(cluster, action);
    steps.add(StepBuilder.of(STAGE + ".check").on(nodes.getFirst()).always().guardedBy(outcome));
    NodeSpec act = active.map(cluster::node).orElse(cluster.spec().act());
    var plan = new Plan(cluster.spec(), act, List.of(new InstallStage(STAGE, steps)), nodes);
    return Proposal.ready(plan, List.of(action.expectation()))
        .concluding(
            () ->
                Stream.concat(
                        Stream.of(outcome.summary()),
                        makesRoom ? freeSpace.report().stream() : Stream.<Message>empty())
                    .toList());
  }

  private static boolean givesUpData(ActionRequest request) {
    return request instanceof ActionRequest.Repair || request instanceof ActionRequest.ServeOldData;
  }

  /// A confirmation can stay open for minutes. In that time, a missing node can return with newer
  /// data, or somebody else can repair the cluster.
  private static Guard stillAsConfirmed(ClusterContext cluster, ActionPlan.Ready confirmed) {
    return cluster.refusingGuard(
        SETTLE,
        status ->
            switch (Planner.plan(cluster.spec(), confirmed.request(), status)) {
              case ActionPlan.Refused refused ->
                  Optional.of(new Proposal.Refused(refused.why(), refused.retryable()));
              case ActionPlan.Ready fresh when isEquivalent(fresh, confirmed) -> Optional.empty();
              default -> Optional.of(Proposal.refused("cluster.refused.changed"));
            });
  }

  /// Ignores details that change constantly, such as the age of the data.
  private static boolean isEquivalent(ActionPlan.Ready one, ActionPlan.Ready other) {
    return one.expectation().key().equals(other.expectation().key())
        && stepsOf(one).equals(stepsOf(other));
  }

  private static List<String> stepsOf(ActionPlan.Ready action) {
    return action.work().stream().map(ActionPlan.Work::step).toList();
  }

  /// Judges the action by the cluster status, and remembers that status for the summary.
  private static final class OutcomeGuard implements Guard {
    private final ClusterContext cluster;
    private final ActionPlan.Ready action;
    private volatile ClusterStatus after;

    OutcomeGuard(ClusterContext cluster, ActionPlan.Ready action) {
      this.cluster = cluster;
      this.action = action;
    }

    @Override
    public Optional<Guard.Objection> evaluate() throws InterruptedException {
      after = cluster.status();
      Optional<Finding> clients = ActionVerdict.clientFailure(action, after);
      return ActionVerdict.unmetPostcondition(action, after)
          .or(() -> clients)
          .map(why -> new Guard.Objection(why.what(), why.cure(), clients.isPresent()));
    }

    /// The client checks need a moment to notice a database that has just started.
    @Override
    public Duration patience() {
      return Duration.ofSeconds(30);
    }

    Message summary() {
      return ActionVerdict.summary(action.request(), after);
    }
  }
}
