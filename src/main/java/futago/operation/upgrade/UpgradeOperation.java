package futago.operation.upgrade;

import futago.cluster.model.ClusterStatus;
import futago.operation.AddressCheck;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.action.ActionGuards;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// An operation on the major version of a running cluster.
interface UpgradeOperation extends Operation {
  /// Decides what to do while no job is running.
  Proposal propose(UpgradeSite site)
      throws PlanningException, RemoteException, InterruptedException;

  @Override
  default Proposal propose(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException {
    ClusterStatus status = cluster.status();
    Optional<Proposal.Refused> downgrade = ActionGuards.againstDowngrade(status);
    if (downgrade.isPresent()) {
      return downgrade.get();
    }

    Optional<Proposal.Refused> refusal = ActionGuards.withoutActiveNode(cluster.spec(), status);
    if (refusal.isPresent() && (needsDatabase() || UpgradeSite.nodeWithDisk(status).isEmpty())) {
      return refusal.get();
    }
    if (!status.isManagedWithCorosync()) {
      return Proposal.refused("upgrade.refused.platform");
    }
    UpgradeSite site = UpgradeSite.read(cluster, status);
    return site.state().running()
        ? whileRunning(site)
        : new AddressCheck(cluster, status).refusing(propose(site));
  }

  /// Waits for the job of an earlier run, and then decides again.
  default Proposal whileRunning(UpgradeSite site) {
    return Proposal.ready(
            site.planOnActive(UpgradeSteps.awaitJob()),
            List.of(Message.of("upgrade.announce.running")))
        .withoutConsent()
        .followedBy(() -> Optional.of(this));
  }

  /// Whether PostgreSQL must be running. Otherwise, the mounted data disk is enough.
  default boolean needsDatabase() {
    return true;
  }
}
