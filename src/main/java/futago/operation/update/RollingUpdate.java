package futago.operation.update;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.operation.action.DiskDifferences;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Updates the standby, switches over to it, and updates the other node and then the witness.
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
    UpdateScript script = UpdateScript.of(cluster.spec(), status);
    PendingUpdates pending;
    List<Message> warnings = List.of();
    try {
      pending = PendingUpdates.read(cluster, status);
    } catch (RemoteException refreshFailure) {
      // An unreachable mirror must not keep a node out of the cluster. The packages of an
      // unfinished update have been downloaded already.
      pending = PendingUpdates.readCached(cluster, script);
      if (pending.nodes().stream().noneMatch(NodeUpdates::inProgress)) {
        throw refreshFailure;
      }
      warnings = List.of(refreshFailure.userMessage(), Message.of("updates.note.cached"));
    }
    // Refreshing the package lists takes a while, so the status is read again.
    ClusterStatus current = cluster.status();
    var steps = new UpdateSteps(cluster, script, DiskDifferences.of(current));
    return new UpdatePlanner(steps, current, pending, warnings).propose();
  }
}
