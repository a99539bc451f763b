package futago.cluster.health;

import futago.cluster.model.ClusterResource.Primitive;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.FailedAction;
import futago.cluster.model.FencingEvent;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Topic;
import futago.platform.ResourceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Findings about fence devices: whether they respond, and whether fencing has succeeded.
public final class FenceDeviceFindings {
  private FenceDeviceFindings() {}

  /// Whether the resource is a node's fence device. This class reports the failures of such
  /// resources.
  static boolean isFenceDevice(ClusterStatus status, String resource) {
    return status.nodes().stream()
        .map(NodeReport::node)
        .map(ResourceNames::fenceDevice)
        .anyMatch(resource::equals);
  }

  /// Returns a problem with a fence device; empty if there is none.
  public static Optional<Finding> first(ClusterStatus status) {
    return status.currentView().flatMap(view -> of(status, view).stream().findFirst());
  }

  static List<Finding> of(ClusterStatus status, PacemakerView view) {
    var findings = new ArrayList<Finding>();
    for (NodeState node : view.nodes()) {
      view.primitives(ResourceNames.fenceDevice(node.name()))
          .findFirst()
          .ifPresent(device -> {
            if (node.condition() == NodeCondition.UNCLEAN) {
              findings.add(ofLost(view, node.name()).about(Topic.NODE, node.name()));
            } else if (isUnresponsive(view, node.name(), device)) {
              findings.add(ofUnresponsive(view, node.name()));
            }
          });
    }
    return findings;
  }

  /// Whether the fence device does not respond. The peer monitors it every minute, so nothing is
  /// known while the peer is unavailable.
  private static boolean isUnresponsive(PacemakerView view, String node, Primitive device) {
    boolean asked =
        view.nodes().stream()
            .anyMatch(other ->
                !other.name().equals(node)
                    && (other.condition() == NodeCondition.ONLINE
                        || other.condition() == NodeCondition.MAINTENANCE));
    return asked
        && !device.role().isUnderWay()
        && (device.failed() || device.nodes().isEmpty() || failure(view, device.id()).isPresent());
  }

  private static Optional<FailedAction> failure(PacemakerView view, String device) {
    return view.failedActions().stream()
        .filter(failed -> failed.resource().equals(device))
        .findFirst();
  }

  private static Finding ofUnresponsive(PacemakerView view, String node) {
    return failure(view, ResourceNames.fenceDevice(node))
        .map(failed ->
            Finding.of(
                "cluster.finding.switch-reason",
                node,
                failed.reason().isBlank() ? failed.exitStatus() : failed.reason()))
        .orElseGet(() -> Finding.of("cluster.finding.switch", node));
  }

  private static Finding ofLost(PacemakerView view, String node) {
    Optional<FencingEvent> failed =
        view.fencing().stream()
            .filter(event -> event.node().equals(node))
            .findFirst()
            .filter(event -> event.status().equals("failed"));
    return failed.isPresent()
        ? Finding.of("cluster.finding.not-fenced", node)
        : Finding.of("cluster.finding.being-fenced", node);
  }
}
