package futago.operation.verify;

import futago.cluster.model.Finding;
import futago.command.Run;
import futago.engine.Guard;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.action.StorageReader;
import futago.platform.program.StorageProgram;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Builds the steps and plans of a disk verification. `futago-storage` checks in each step that the
/// roles are still the same, because hours can pass between two steps.
///
/// @param active the node that runs the database
record DiskSteps(ClusterContext cluster, NodeSpec active) {
  NodeSpec standby() {
    return cluster.spec().peerOf(active);
  }

  /// Returns a call of `futago-storage`.
  static Run call(String verb, String... arguments) {
    String shown = String.join(" ", "futago-storage", verb, String.join(" ", arguments)).strip();
    return StorageProgram.call(verb, arguments)
        .within(Run.NO_DEADLINE)
        .withBrief(Message.of("storage.verify.brief"), shown);
  }

  /// Returns a step whose title names the given node. It runs there unless it is moved.
  static StepBuilder step(String id, NodeSpec node, Run run, StorageReader reader) {
    return StepBuilder.of(id, node).always().runs(run).readBy(reader);
  }

  /// Returns a guard that judges the output of an earlier step.
  Guard unless(Supplier<Optional<Finding>> problem) {
    return cluster.guard(Duration.ZERO, _ -> problem.get());
  }

  /// Returns the final step, which fails if there is a problem.
  StepBuilder result(Supplier<Optional<Finding>> problem) {
    return StepBuilder.of("action.check").on(active).always().guardedBy(unless(problem));
  }

  /// Returns a plan that contacts, and can lock, only the nodes that run its steps.
  Plan plan(StepBuilder... entries) {
    List<Step> steps = StepBuilder.inOrder(entries);
    List<NodeSpec> nodes =
        cluster.spec().nodes().stream()
            .filter(
                node -> steps.stream().anyMatch(step -> step.namedNode().equals(Optional.of(node))))
            .toList();
    return new Plan(cluster.spec(), active, List.of(new Stage("action", steps)), nodes);
  }

  static Finding unreadable(NodeSpec node) {
    return Finding.of("cluster.unreadable-answer", node.name());
  }
}
