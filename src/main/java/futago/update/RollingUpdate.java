package futago.update;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import java.util.Optional;

/// Updates the standby, switches over to it, and updates the other node.
///
/// The plan contains only what is left to do. A node that Futago has taken out of the cluster
/// carries a marker until it is healthy again, so the same command finishes an interrupted update.
public final class RollingUpdate implements Operation {

  @Override
  public String name() {
    return "update";
  }

  @Override
  public Proposal propose(ClusterContext cluster) throws RemoteException, InterruptedException {
    ClusterStatus status = cluster.status();
    Optional<Finding> unsupported = PendingUpdates.unsupported(status);
    if (unsupported.isPresent()) {
      return new Proposal.Refused(unsupported.get(), false);
    }
    PendingUpdates pending = PendingUpdates.read(cluster, status);
    // Refreshing the package lists takes a while, so the status is read again.
    return new UpdatePlanner(
            new UpdateSteps(cluster, UpdateScript.of(cluster.spec(), status)),
            cluster.status(),
            pending)
        .propose();
  }
}
