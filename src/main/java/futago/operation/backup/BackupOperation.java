package futago.operation.backup;

import futago.cluster.model.Finding;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.action.ActionGuards;
import futago.remote.RemoteException;
import java.util.Optional;

/// An operation on the backups of a cluster that has them configured.
interface BackupOperation extends Operation {
  /// Decides what to do, given the state of the backups.
  Proposal propose(BackupState state)
      throws PlanningException, RemoteException, InterruptedException;

  /// Whether the operation waits for a failover that is in progress.
  default boolean needsDataDisk() {
    return true;
  }

  @Override
  default Proposal propose(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException {
    var state = new BackupState(cluster, cluster.status());
    Optional<Proposal.Refused> downgrade = ActionGuards.againstDowngrade(state.status());
    if (downgrade.isPresent()) {
      return downgrade.get();
    }

    if (state.backups().activeNode().isEmpty()) {
      if (needsDataDisk()
          && !state.backups().clocks().isEmpty()
          && ActionGuards.expectsDatabase(state.status())) {
        return new Proposal.Refused(Finding.of("backups.no-active-node"), true);
      }
      state.requireBothNodes();
    }
    return propose(state);
  }
}
