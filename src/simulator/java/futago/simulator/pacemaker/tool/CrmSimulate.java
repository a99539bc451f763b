package futago.simulator.pacemaker.tool;

import futago.simulator.machine.Program;
import futago.simulator.pacemaker.Pacemaker;
import futago.simulator.pacemaker.policy.NodeView;
import futago.simulator.pacemaker.policy.Situation;
import futago.simulator.pacemaker.policy.Transition;
import futago.simulator.pacemaker.policy.TransitionStep;
import java.util.List;

/// Simulates `crm_simulate --live-check --simulate --node-down NODE [--quorum false]`. It prints
/// only the resources that would be started.
final class CrmSimulate {
  private CrmSimulate() {}

  static Program program(Pacemaker pacemaker) {
    return ClusterTool.program(
        pacemaker,
        "LSd:q:",
        "live-check=L simulate=S node-down=d quorum=q",
        (call, options) -> {
          Situation now = pacemaker.situation(true);
          List<String> lost = options.values('d');
          List<NodeView> nodes =
              now.nodes().stream()
                  .map(node -> lost.contains(node.name()) ? NodeView.away(node.name()) : node)
                  .toList();
          call.out().println("Revised Cluster Status:");
          Transition.of(
                  new Situation(now.model(), nodes, now.quorum() && !options.has('q'), now.now()))
              .stream()
              .filter(step -> step.kind() == TransitionStep.Kind.START)
              .forEach(step ->
                  call.out()
                      .println("  * %s\t Started %s".formatted(step.resource(), step.node())));
          return 0;
        });
  }
}
