package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.GuardReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.WitnessVote;
import java.util.Optional;

/// Findings about the witness (quorum device). A missing vote has no effect until a node fails, so
/// it must be reported in advance.
final class WitnessFindings {
  private WitnessFindings() {}

  static Optional<Finding> of(ClusterStatus status, PacemakerView view) {
    Optional<WitnessVote> missed =
        status.witness().filter(witness -> !witness.missedBy().isEmpty());
    if (missed.isEmpty()) {
      return unconfirmed(status);
    }
    String address = missed.get().address();
    if (startsWithout(status, view)) {
      return Optional.of(Finding.of("cluster.finding.witness-awaited", address));
    }
    String nodes = String.join(", ", missed.get().missedBy());
    return Optional.of(
        view.quorum()
            ? Finding.of("cluster.finding.witness-missed", address, nodes)
            : Finding.of("cluster.finding.witness-needed", address, nodes));
  }

  /// While the disks differ, other findings explain why a node cannot take over.
  private static Optional<Finding> unconfirmed(ClusterStatus status) {
    return status.nodes().stream()
        .filter(_ -> status.hasFullRedundancy())
        .filter(node -> node.guard().filter(GuardReport::unconfirmed).isPresent())
        .findFirst()
        .map(node -> Finding.of("cluster.finding.witness-unconfirmed", node.node()));
  }

  /// Whether both nodes are online but lack quorum. After a start, Corosync waits until it has seen
  /// all votes once, including the witness's (votequorum(5), `wait_for_all`).
  static boolean startsWithout(ClusterStatus status, PacemakerView view) {
    return !view.quorum()
        && status.witness().filter(witness -> !witness.missedBy().isEmpty()).isPresent()
        && view.nodes().stream().allMatch(NodeState::online);
  }
}
