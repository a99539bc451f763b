package futago.operation.power;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.command.Facts;
import futago.command.Probe;
import futago.command.UnansweredProbeException;
import futago.operation.ClusterContext;
import futago.operation.PlanningException;
import futago.operation.action.ActionCommands;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.stage.NodePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The states of the cluster's services on one node.
///
/// @param isBuilt whether Futago has configured Pacemaker on the node
/// @param states one `NAME ACTIVE ENABLED` per line
record NodeServices(NodeSpec node, boolean isBuilt, String states) {
  static final String PACEMAKER = "pacemaker";
  static final String COROSYNC = "corosync";
  static final String QDEVICE = "corosync-qdevice";
  static final String ALERTS = "futago-alert";

  private static final Probe BUILT =
      Probe.yesOrNo(
          "cluster-built",
          "for file in %s; do [ -e \"$file\" ] || exit 1; done".formatted(NodePaths.ANY_RESOURCES));

  /// Queries the nodes that have answered the status poll, in the spec's order.
  static List<NodeServices> read(ClusterContext cluster, ClusterStatus status)
      throws PlanningException, RemoteException, InterruptedException {
    Probe states =
        ActionCommands.of(cluster.spec(), status)
            .platform()
            .services()
            .states(List.of(PACEMAKER, COROSYNC, QDEVICE, ALERTS));
    var all = new ArrayList<NodeServices>();
    for (NodeReport report : status.nodes()) {
      if (report.answered()) {
        NodeSpec node = cluster.node(report.node());
        Facts facts = cluster.probe(node, List.of(BUILT, states));
        try {
          all.add(new NodeServices(node, facts.yes(BUILT), facts.text(states)));
        } catch (UnansweredProbeException e) {
          throw new PlanningException(PlanningException.Kind.UNANSWERED, List.of(e.userMessage()));
        }
      }
    }
    return all;
  }

  /// Returns the nodes that pass a test.
  static List<NodeSpec> where(List<NodeServices> all, Predicate<NodeServices> test) {
    return all.stream().filter(test).map(NodeServices::node).toList();
  }

  /// False also while the service is starting or stopping.
  boolean isActive(String service) {
    return has(service + " active .*");
  }

  /// False also while the service is starting or stopping.
  boolean isStopped(String service) {
    return has(service + " (inactive|failed|unknown) .*");
  }

  boolean isEnabled(String service) {
    return has(service + " \\S+ enabled");
  }

  private boolean has(String pattern) {
    return states.lines().anyMatch(line -> line.matches(pattern));
  }
}
