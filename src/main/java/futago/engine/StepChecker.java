package futago.engine;

import futago.command.Facts;
import futago.command.UnansweredProbeException;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Holds the latest probe results of the nodes and derives the state of each step from them.
final class StepChecker {
  private final Plan plan;
  private final Confirmations confirmations;
  private final RunCounter counter;
  private final RunContext context;
  private final FactReader reader;

  private final Map<String, Facts> facts = new HashMap<>();

  /// Creates an instance that has no results yet.
  StepChecker(Plan plan, Confirmations confirmations, RunContext context, RunCounter counter) {
    this.plan = plan;
    this.confirmations = confirmations;
    this.counter = counter;
    this.context = context;
    this.reader = new FactReader(plan, context);
  }

  /// Discards the results, because the nodes might have changed.
  void forget() {
    facts.clear();
  }

  /// Runs those probes of these steps that have no valid result, on all of their hosts. The results
  /// are kept only if every host answers.
  FanOut.Gathered<Facts> probe(List<Step> steps) {
    FanOut.Gathered<Facts> gathered =
        context
            .fanOut()
            .onAll(plan.hostsOf(steps), node -> reader.read(steps, node, factsOf(node)));
    if (gathered.succeeded()) {
      facts.putAll(gathered.results());
    }
    return gathered;
  }

  private Facts factsOf(NodeSpec node) {
    return facts.getOrDefault(node.name(), new Facts(node.name(), Map.of()));
  }

  /// Returns the states of a step on each of its nodes. The step must be among those last probed.
  Map<NodeSpec, List<StepState>> states(Step step) {
    var states = new LinkedHashMap<NodeSpec, List<StepState>>();
    for (NodeSpec node : plan.nodesOf(step)) {
      states.put(node, states(step, node));
    }
    return states;
  }

  /// Treats an unanswered probe as a conflict, because it justifies neither applying nor skipping
  /// the step.
  private List<StepState> states(Step step, NodeSpec node) {
    try {
      return step.checkEach(node, facts.get(node.name()), answersFor(step));
    } catch (UnansweredProbeException e) {
      return List.of(new StepState.Conflict(e.userMessage(), ""));
    }
  }

  private Map<String, Facts> answersFor(Step step) {
    return plan.hostsOf(List.of(step)).stream()
        .collect(Collectors.toMap(NodeSpec::name, host -> facts.get(host.name())));
  }

  /// Returns the conflicts and the pending work among these states that the user has not confirmed.
  List<Refusal> refusals(Step step, Map<NodeSpec, List<StepState>> states) {
    var refusals = new ArrayList<Refusal>();
    boolean chosen = isOneSideDiscarded(states.values());
    states.forEach((node, ofNode) -> {
      for (StepState state : ofNode) {
        if (context.reporter().masker().state(state) instanceof StepState.Conflict conflict
            && !(conflict.isSide() ? chosen : isConfirmed(state))) {
          refusals.add(new Refusal(step.id(), node.name(), conflict));
        } else if (context.reporter().masker().state(state) instanceof StepState.Missing missing
            && confirmations.withheld().covers(step.id(), missing)) {
          Message found = Message.of("consent.step", node.name(), missing.why());
          refusals.add(new Refusal(step.id(), node.name(), new StepState.Conflict(found, "")));
        }
      }
    });
    return refusals;
  }

  /// Whether the state is a conflict that the user has confirmed. The user sees conflicts masked.
  boolean isConfirmed(StepState state) {
    return context.reporter().masker().state(state) instanceof StepState.Conflict conflict
        && confirmations.cover(conflict, counter.appliedAny());
  }

  /// Whether the user has chosen exactly one side of a split brain to discard its changes.
  private boolean isOneSideDiscarded(Collection<List<StepState>> states) {
    return states.stream().flatMap(List::stream).filter(this::isConfirmed).count() == 1;
  }

  /// Whether any of these steps has an unconfirmed conflict.
  boolean hasUnconfirmedConflict(List<Step> steps) {
    return steps.stream().anyMatch(step -> !refusals(step, states(step)).isEmpty());
  }
}
