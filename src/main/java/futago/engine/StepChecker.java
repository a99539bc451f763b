package futago.engine;

import futago.command.Facts;
import futago.command.UnansweredProbeException;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Holds the latest probe results of the nodes and derives the state of each step from them.
final class StepChecker {
  private final Plan plan;
  private final Set<String> erase;
  private final RunContext context;
  private final FactReader reader;

  private Map<String, Facts> facts = Map.of();

  /// Creates an instance that has no results yet.
  ///
  /// @param erase the subjects of the conflicts that the user has confirmed
  StepChecker(Plan plan, Set<String> erase, RunContext context) {
    this.plan = plan;
    this.erase = erase;
    this.context = context;
    this.reader = new FactReader(plan, context);
  }

  /// Runs the probes of these steps on all of their hosts. The results replace the previous ones
  /// only if every host answers.
  FanOut.Gathered<Facts> probe(List<Step> steps) {
    FanOut.Gathered<Facts> gathered =
        context.fanOut().onAll(plan.hostsOf(steps), node -> reader.read(steps, node));
    if (gathered.succeeded()) {
      facts = gathered.results();
    }
    return gathered;
  }

  /// Returns the state of a step on each of its nodes. The step must be among those last probed.
  Map<NodeSpec, StepState> states(Step step) {
    var states = new LinkedHashMap<NodeSpec, StepState>();
    for (NodeSpec node : plan.nodesOf(step)) {
      states.put(node, state(step, node));
    }
    return states;
  }

  /// Treats an unanswered probe as a conflict, because it justifies neither applying nor skipping
  /// the step.
  private StepState state(Step step, NodeSpec node) {
    try {
      return step.check(node, facts.get(node.name()), answersFor(step));
    } catch (UnansweredProbeException e) {
      return new StepState.Conflict(e.userMessage(), "");
    }
  }

  private Map<String, Facts> answersFor(Step step) {
    return plan.hostsOf(List.of(step)).stream()
        .collect(Collectors.toMap(NodeSpec::name, host -> facts.get(host.name())));
  }

  /// Returns the conflicts among these states that the user has not confirmed.
  List<Refusal> refusals(Step step, Map<NodeSpec, StepState> states) {
    var refusals = new ArrayList<Refusal>();
    boolean chosen = isOneSideDiscarded(states.values());
    states.forEach(
        (node, state) -> {
          if (context.reporter().masker().state(state) instanceof StepState.Conflict conflict
              && !(conflict.isSide() ? chosen : erase.contains(conflict.subject()))) {
            refusals.add(new Refusal(step.id(), node.name(), conflict));
          }
        });
    return refusals;
  }

  /// Whether the user has chosen exactly one side of a split brain to discard its changes.
  private boolean isOneSideDiscarded(Collection<StepState> states) {
    return states.stream()
            .filter(
                state -> state instanceof StepState.Conflict side && erase.contains(side.subject()))
            .count()
        == 1;
  }

  /// Whether any of these steps has an unconfirmed conflict.
  boolean hasUnconfirmedConflict(List<Step> steps) {
    return steps.stream().anyMatch(step -> !refusals(step, states(step)).isEmpty());
  }
}
