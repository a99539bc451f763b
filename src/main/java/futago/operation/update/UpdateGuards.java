package futago.operation.update;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.operation.Proposal;
import futago.operation.action.ActionGuards;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.Optional;

/// The conditions that keep the database available during an update. Contacts no node.
record UpdateGuards(ClusterSpec spec, ClusterStatus status) {

  /// Returns why the node cannot leave the cluster now. The node itself need not be healthy,
  /// because one with an older Pacemaker might be unable to join until it is updated.
  Optional<Finding> againstLeaving(NodeSpec node) {
    String peer = spec.peerOf(node).name();
    if (status.splitBrain()) {
      return Optional.of(Finding.of("cluster.refused.split-brain"));
    }
    if (status.currentView().filter(PacemakerView::maintenanceMode).isPresent()) {
      return Optional.of(Finding.of("cluster.refused.maintenance-mode"));
    }
    boolean hasLatestData =
        status
            .report(peer)
            .flatMap(NodeReport::drbd)
            .filter(device -> device.disk() == DrbdDisk.UP_TO_DATE)
            .isPresent();
    if (!status.groupOn().equals(Optional.of(peer))
        || !hasLatestData
        || status.clientAccess().isFailing()) {
      return Optional.of(Finding.of("updates.refused.not-serving", node.name(), peer));
    }
    return againstStopping(node);
  }

  /// Returns why the node's Corosync cannot stop now. With a witness, the peer keeps quorum only
  /// through the witness's vote.
  Optional<Finding> againstStopping(NodeSpec node) {
    String peer = spec.peerOf(node).name();
    return status
        .witness()
        .filter(witness -> !witness.givenTo().contains(peer))
        .map(
            witness -> Finding.of("updates.refused.witness", node.name(), peer, witness.address()));
  }

  /// Returns why the cluster does not count as healthy: the standby must be able to take over, and
  /// clients must be able to write.
  Optional<Finding> againstContinuing() {
    return ActionGuards.againstSwitchover(spec, Optional.empty(), status)
        .map(Proposal.Refused::why)
        .or(this::unverifiedWrites);
  }

  /// Returns a finding unless the client checks have verified writing.
  Optional<Finding> unverifiedWrites() {
    return status.clientAccess() == ClientAccess.WRITABLE
        ? Optional.empty()
        : Optional.of(Finding.of("updates.refused.no-writes"));
  }
}
