package futago.engine;

import futago.command.Action;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The ordered stages and steps to run on a cluster.
///
/// @param spec the desired configuration
/// @param act the active node (ACT): the one in the spec, or the one that currently has the data
/// @param stages the stages, in order
/// @param nodes both nodes, or only the active node if its peer is offline and no step needs it
/// @param operation the name of the operation, such as `repair bob`, for the lock and the journal;
///   empty until the plan is run
public record Plan(
    ClusterSpec spec,
    NodeSpec act,
    List<Stage> stages,
    List<NodeSpec> nodes,
    Optional<String> operation) {
  public Plan {
    stages = List.copyOf(stages);
    nodes = List.copyOf(nodes);
  }

  /// Creates a plan for the given nodes.
  public Plan(ClusterSpec spec, NodeSpec act, List<Stage> stages, List<NodeSpec> nodes) {
    this(spec, act, stages, nodes, Optional.empty());
  }

  /// Creates a plan for both nodes.
  public Plan(ClusterSpec spec, NodeSpec act, List<Stage> stages) {
    this(spec, act, stages, spec.nodes());
  }

  /// Creates a plan whose active node is the one that the spec designates.
  public Plan(ClusterSpec spec, List<Stage> stages) {
    this(spec, spec.firstNode(), stages);
  }

  /// Returns the standby node (SBY).
  public NodeSpec sby() {
    return spec.peerOf(act);
  }

  /// Returns the steps of all stages, in order.
  public List<Step> steps() {
    return stages.stream().flatMap(stage -> stage.steps().stream()).toList();
  }

  /// Returns the actions of all steps on all of their hosts, in order.
  public List<Action> actions() {
    return steps().stream()
        .flatMap(step -> nodesOf(step).stream().flatMap(node -> step.actions(node).stream()))
        .toList();
  }

  /// Returns the hosts that a step runs on.
  public List<NodeSpec> nodesOf(Step step) {
    if (step.namedNode().isPresent()) {
      return List.of(step.namedNode().get());
    }
    return switch (step.target()) {
      case ACT -> List.of(act);
      case SBY -> List.of(sby());
      case BOTH -> nodes;
      case WITNESS -> spec.witness().flatMap(WitnessSpec::host).stream().toList();
    };
  }

  /// Returns a copy that belongs to the named operation.
  public Plan named(String name) {
    return new Plan(spec, act, stages, nodes, Optional.of(name));
  }

  /// Returns a copy that begins with this stage.
  public Plan precededBy(Stage first) {
    return new Plan(
        spec, act, Stream.concat(Stream.of(first), stages.stream()).toList(), nodes, operation);
  }

  /// Whether the plan has a stage of this name.
  public boolean hasStage(String stage) {
    return stages.stream().anyMatch(each -> each.name().equals(stage));
  }

  /// Returns a copy without the given stage, and without those of its steps that come later.
  public Plan without(String stage) {
    var others = new ArrayList<Stage>();
    for (Stage each : stages) {
      if (!each.name().equals(stage)) {
        others.add(
            new Stage(
                each.name(),
                each.steps().stream().filter(step -> !step.id().stage().equals(stage)).toList()));
      }
    }
    return new Plan(spec, act, others, nodes, operation);
  }

  /// Returns the plan's nodes, plus the witness if any step involves it.
  public List<NodeSpec> hosts() {
    return hostsOf(steps());
  }

  /// Returns the plan's nodes, plus the witness and any named host that these steps involve.
  public List<NodeSpec> hostsOf(List<Step> some) {
    List<NodeSpec> own = some.stream().anyMatch(Step::involvesWitness) ? spec.hosts() : nodes;
    Stream<NodeSpec> named = some.stream().flatMap(step -> step.namedNode().stream());
    return Stream.concat(own.stream(), named).distinct().toList();
  }
}
