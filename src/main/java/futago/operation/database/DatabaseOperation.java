package futago.operation.database;

import futago.cluster.catalog.ActiveServer;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.sql.QueryException;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.action.ActionGuards;
import futago.remote.RemoteException;
import java.util.Optional;

/// An operation on the running PostgreSQL.
interface DatabaseOperation extends Operation {
  Proposal propose(RunningServer state)
      throws QueryException, PlanningException, RemoteException, InterruptedException;

  @Override
  default Proposal propose(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException {
    ClusterStatus status = cluster.status();
    Optional<Proposal.Refused> downgrade = ActionGuards.againstDowngrade(status);
    if (downgrade.isPresent()) {
      return downgrade.get();
    }
    try {
      ActiveServer server = ActiveServer.find(cluster.spec(), cluster.nodes(), status.groupOn());
      var state = new RunningServer(cluster, status, server);
      return state.runsOnBothNodes() ? Proposal.refused("databases.split-brain") : propose(state);
    } catch (QueryException e) {
      boolean isStarting = status.groupOn().isEmpty() && ActionGuards.expectsDatabase(status);
      return new Proposal.Refused(Finding.of("databases.unreadable", e.getMessage()), isStarting);
    }
  }
}
