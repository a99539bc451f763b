package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.cluster.reading.ClusterNodes;
import futago.engine.EventListener;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.operation.action.ClusterActions;

/// A cluster action to interrupt with a crash.
///
/// Afterward, a new Futago process must be able to read the cluster immediately, must not be
/// blocked by a lock, and must repeat the action or find it done. No move constraint may remain.
///
/// @param cluster the cluster to act on
/// @param acted the action
record CrashableAction(SimulatedCluster cluster, TestedAction acted) implements CrashableOperation {
  @Override
  public String name() {
    return acted.toString();
  }

  @Override
  public Aftermath begin(SimulatedCrash crash) throws Exception {
    ActionRequest request = acted.request(cluster, whole());
    Simulation simulation = cluster.simulation;
    try (var nodes = new ClusterNodes(simulation.spec(), crash::to)) {
      var actions =
          new ClusterActions(simulation.spec(), nodes, simulation.clock(), simulation.speed());
      Proposal plan = actions.plan(request);
      assertThat(plan).as(name()).isInstanceOf(Proposal.Ready.class);
      crash.arm();
      OperationResult result = actions.execute((Proposal.Ready) plan, EventListener.NONE);
      if (!crash.isDead()) {
        assertThat(result).isInstanceOf(OperationResult.Done.class);
      }
    }
    return when -> again(request, when);
  }

  /// Reads the cluster immediately, then repeats the action once the crashed process's commands
  /// have finished. It has to wait because no database is available for a checkpoint during a move.
  /// {@link InterruptedMoveTest} covers concurrent moves.
  private void again(ActionRequest request, String when) throws InterruptedException {
    assertThat(cluster.read().pacemaker()).as(when).isPresent();
    nothingIsLeft(when);
    var poller = new Poller();
    Proposal plan = cluster.plan(request);
    while (plan instanceof Proposal.Refused) {
      poller.pause("%s: %s", when, plan);
      plan = cluster.plan(request);
    }
    if (plan instanceof Proposal.Ready ready) {
      assertThat(cluster.carryOut(ready)).as(when).isInstanceOf(OperationResult.Done.class);
    }
    nothingIsLeft(when);
  }

  private void nothingIsLeft(String when) throws InterruptedException {
    cluster.awaitOrphans();
    assertThat(cluster.read().pacemaker().map(PacemakerView::leftBehind).orElseThrow())
        .as(when)
        .isEmpty();
    assertThat(cluster.command("alice", "cibadmin", "-Q")).as(when).doesNotContain("futago-move");
  }

  /// Ends maintenance mode and standby mode left by earlier actions, and waits for full redundancy.
  private ClusterStatus whole() throws InterruptedException {
    PacemakerView view = cluster.read().pacemaker().orElseThrow();
    if (view.maintenanceMode()) {
      cluster.act(new ActionRequest.Maintenance(false));
    }
    for (NodeState node : view.nodes()) {
      if (node.standby()) {
        cluster.act(new ActionRequest.Online(node.name()));
      }
    }
    return cluster.until("nothing is missing", ClusterStatus::hasFullRedundancy);
  }
}
