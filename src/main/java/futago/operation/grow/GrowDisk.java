package futago.operation.grow;

import futago.cluster.model.ClusterStatus;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.remote.RemoteException;

/// Extends DRBD and the file system to the space that both disks have, while the database runs or
/// while a full disk keeps it down.
public final class GrowDisk implements Operation {

  @Override
  public String name() {
    return "grow";
  }

  @Override
  public Proposal propose(ClusterContext cluster) throws RemoteException, InterruptedException {
    ClusterStatus status = cluster.status();
    if (status.anyNodeAnswered() && !status.isManagedWithCorosync()) {
      return Proposal.refused("storage.refused.unsupported");
    }
    Proposal proposal = new GrowPlanner(cluster, status, DiskSpace.read(cluster)).propose();
    return proposal instanceof Proposal.Ready ready ? ready.harmless() : proposal;
  }
}
