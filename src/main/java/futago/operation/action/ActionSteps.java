package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.command.Action;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.Recheck;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Collects the steps of a cluster action, and completes them to a proposal.
final class ActionSteps {
  private static final String STAGE = "action";

  private final ClusterContext cluster;
  private final ActionOperation action;
  private final ClusterStatus status;
  private final List<Step> steps = new ArrayList<>();

  ActionSteps(ClusterContext cluster, ActionOperation action, ClusterStatus status) {
    this.cluster = cluster;
    this.action = action;
    this.status = status;
  }

  /// Adds the step `action.NAME`. Just before the first step, the action is planned again.
  StepBuilder add(String name, String node, List<Action> commands) {
    StepBuilder step =
        StepBuilder.of(STAGE + "." + name, cluster.node(node))
            .always()
            .runs(commands)
            .readBy(new ClusterOutput());
    if (steps.isEmpty()) {
      step.guardedBy(cluster.refusingGuard(OutcomeGuard.SETTLING, this::refusalOfChange));
    }
    steps.add(step);
    return step;
  }

  /// A prompt can stay open for minutes. In that time, a node can fail or return with newer data,
  /// the database can move, or another administrator can repair the cluster.
  private Optional<Proposal.Refused> refusalOfChange(ClusterStatus now) {
    Proposal current = action.propose(cluster, now);
    if (current instanceof Proposal.Refused refused) {
      return Optional.of(refused);
    }
    if (!action.isDisruptive()) {
      return Optional.empty();
    }
    Proposal.Ready confirmed = action.propose(cluster, status).runnable().orElseThrow();
    if (current.runnable().filter(ready -> Recheck.hasSameEffect(confirmed, ready)).isEmpty()) {
      return Optional.of(Proposal.refused("operation.changed"));
    }
    return current instanceof Proposal.Overridable
        ? DiskDifferences.of(status).refusalIfExceeded(now)
        : Optional.empty();
  }

  /// Adds the check of the outcome. The plan locks only the nodes that run commands, so the other
  /// node may be absent.
  ///
  /// @param groupWillBeOn the node that will be active afterward; empty if it cannot be predicted
  Proposal.Ready propose(Message announcement, Optional<String> groupWillBeOn) {
    return propose(List.of(announcement), groupWillBeOn);
  }

  Proposal.Ready propose(List<Message> announcement, Optional<String> groupWillBeOn) {
    List<NodeSpec> nodes =
        steps.stream().flatMap(step -> step.namedNode().stream()).distinct().toList();
    var outcome = new OutcomeGuard(cluster, new ActionVerdict(action.request(), groupWillBeOn));
    steps.add(StepBuilder.of(STAGE + ".check").on(nodes.getFirst()).always().guardedBy(outcome));
    NodeSpec active = status.groupOn().map(cluster::node).orElse(cluster.spec().firstNode());
    var plan = new Plan(cluster.spec(), active, List.of(new Stage(STAGE, steps)), nodes);
    return Proposal.ready(plan, announcement)
        .harmlessIf(!action.isDisruptive())
        .assuming(groupWillBeOn)
        .concluding(outcome::summary);
  }
}
