package futago.engine;

import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import java.util.List;

/// All that is to be done, in order.
///
/// @param spec what was asked for
/// @param act the node that ACT stands for: as planned, or the one that has the data now
/// @param stages the chapters in order
/// @param nodes both, or ACT alone where the other one is away and no step needs it
public record Plan(
    ClusterSpec spec, NodeSpec act, List<InstallStage> stages, List<NodeSpec> nodes) {
  public Plan {
    stages = List.copyOf(stages);
    nodes = List.copyOf(nodes);
  }

  /// A plan for both nodes.
  public Plan(ClusterSpec spec, NodeSpec act, List<InstallStage> stages) {
    this(spec, act, stages, spec.nodes());
  }

  /// A plan in which ACT is the node that the spec plans for it.
  public Plan(ClusterSpec spec, List<InstallStage> stages) {
    this(spec, spec.act(), stages);
  }

  /// The node that SBY stands for.
  public NodeSpec sby() {
    return spec.peerOf(act);
  }

  /// All steps in order.
  public List<Step> steps() {
    return stages.stream().flatMap(stage -> stage.steps().stream()).toList();
  }

  /// The nodes that a step is done on.
  public List<NodeSpec> nodesOf(Step step) {
    return switch (step.target()) {
      case ACT -> List.of(act);
      case SBY -> List.of(sby());
      case BOTH -> nodes;
      case WITNESS -> spec.witness().flatMap(WitnessSpec::host).stream().toList();
    };
  }

  /// The same without a stage.
  public Plan without(String stage) {
    return new Plan(
        spec, act, stages.stream().filter(each -> !each.name().equals(stage)).toList(), nodes);
  }

  /// The machines that are worked on: its nodes, and the witness if a step is done there.
  public List<NodeSpec> hosts() {
    return hostsOf(steps());
  }

  /// The machines that some of the steps have to do with: always its nodes.
  public List<NodeSpec> hostsOf(List<Step> some) {
    return some.stream().anyMatch(Step::concernsWitness) ? spec.hosts() : nodes;
  }
}
