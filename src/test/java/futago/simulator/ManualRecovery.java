package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.client.ProbeConnection;
import futago.cluster.client.ProbeException;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeCondition;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.platform.ResourceNames;
import futago.simulator.machine.Machine;
import futago.simulator.machine.PacketFilter;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The manual recovery steps after Futago has crashed during a drill.
final class ManualRecovery {
  private final SimulatedCluster cluster;

  ManualRecovery(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /// Powers on all nodes, cleans up resource failures and drops the drill's table.
  void afterwards(String what) throws Exception {
    for (NodeSpec node : cluster.simulation.spec().nodes()) {
      if (!cluster.simulation.isOn(node.name())) {
        cluster.simulation.powerOn(node.name());
      }
    }
    assertThat(cluster.read().nodes()).as(what).hasSize(2);
    cluster.awaitOrphans();
    // Wait for the links first. Until then, the cluster might look healthy only because it has not
    // detected the partition yet.
    mendedByTheirTimers(what);
    cluster.until(what + ": both nodes are members", ManualRecovery::bothOnline);
    cleanUp(Optional.of(ResourceNames.GROUP));
    var poller = new Poller();
    for (ClusterStatus status = cluster.read(); !isWhole(status); status = cluster.read()) {
      cleanUp(Optional.empty());
      poller.pause("%s; last seen: %s", what, status);
    }
    takeTheTableAway(what, poller);
  }

  /// Retries because Pacemaker notices a lost virtual IP only at its next monitor operation.
  private void takeTheTableAway(String what, Poller poller) throws InterruptedException {
    while (true) {
      try (ProbeConnection client = cluster.database().open()) {
        client.dropTable();
        return;
      } catch (ProbeException e) {
        poller.pause("%s; %s", what, e.getMessage());
      }
    }
  }

  /// Waits until the firewall rules that blocked a link, and their timers, are gone.
  private void mendedByTheirTimers(String what) throws InterruptedException {
    var poller = new Poller();
    List<String> left = leftOfCuts();
    while (!left.isEmpty()) {
      poller.pause("%s; still there: %s", what, left);
      left = leftOfCuts();
    }
  }

  private List<String> leftOfCuts() {
    ClusterSpec spec = cluster.simulation.spec();
    var left = new ArrayList<String>();
    for (NodeSpec node : spec.nodes()) {
      Machine machine = cluster.simulation.machine(node.name());
      PacketFilter firewall = machine.part(PacketFilter.class);
      if (!firewall.lets("tcp", spec.drbd().port(), spec.peerOf(node).replicationAddress())) {
        left.add(node.name() + ": the rule for DRBD's port");
      }
      if (!firewall.lets("udp", cluster.membershipPort(), spec.peerOf(node).address())) {
        left.add(node.name() + ": the rule for the cluster's port");
      }
      if (machine.files().find("/var/run/futago-drill.pid").isPresent()) {
        left.add(node.name() + ": the timer's number");
      }
    }
    return left;
  }

  /// Ignores the result. The caller sees any remaining failure in the status and cleans up again.
  private void cleanUp(Optional<String> resource) throws InterruptedException {
    if (cluster.plan(new ActionRequest.Cleanup(resource)) instanceof Proposal.Ready ready) {
      var _ = cluster.carryOut(ready);
    }
  }

  /// Returns whether the cluster is healthy enough for a drill. The DC election might still be
  /// running after both nodes have rejoined, and a cluster without a DC has no quorum.
  private static boolean isWhole(ClusterStatus status) {
    return status.hasFullRedundancy()
        && bothOnline(status)
        && status
            .pacemaker()
            .filter(view -> view.dc().isPresent() && view.quorum())
            .filter(view -> view.failedActions().isEmpty() && view.leftBehind().isEmpty())
            .isPresent();
  }

  private static boolean bothOnline(ClusterStatus status) {
    return !status.partitioned()
        && status
            .pacemaker()
            .filter(view ->
                view.nodes().stream().allMatch(node -> node.condition() == NodeCondition.ONLINE))
            .isPresent();
  }
}
