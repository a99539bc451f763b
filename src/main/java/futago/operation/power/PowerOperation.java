package futago.operation.power;

import futago.cluster.model.ClusterStatus;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import java.util.List;
import java.util.Optional;

/// An operation that stops or starts a cluster, after it has read the nodes' services.
abstract class PowerOperation implements Operation {
  @Override
  public final Proposal propose(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException {
    ClusterStatus status = cluster.status();
    var refusals = new PowerRefusals(status);
    if (refusals.ofAccess().isPresent()) {
      return refusals.ofAccess().get();
    }
    List<NodeServices> nodes = NodeServices.read(cluster, status);
    Optional<Proposal.Refused> refusal = refusals.ofHosts(nodes);
    return refusal.isPresent() ? refusal.get() : plan(cluster, status, nodes);
  }

  /// @param nodes the nodes that respond, all of which belong to the cluster
  abstract Proposal plan(ClusterContext cluster, ClusterStatus status, List<NodeServices> nodes)
      throws InterruptedException;
}
