package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import java.util.Optional;

/// Finds software that works now, but might keep a node from joining later. Like [VersionNotice],
/// the result does not affect the cluster's health.
public final class SoftwareNotice {
  private SoftwareNotice() {}

  /// Returns a notice if the nodes have different versions of Pacemaker.
  public static Optional<Finding> ofPacemaker(ClusterStatus status) {
    NodeReport first = status.nodes().getFirst();
    NodeReport second = status.nodes().getLast();
    Optional<String> one = first.software().pacemaker();
    Optional<String> other = second.software().pacemaker();
    if (one.isEmpty() || other.isEmpty() || one.equals(other)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
            "cluster.software.pacemaker", first.node(), one.get(), second.node(), other.get()));
  }
}
