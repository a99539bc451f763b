package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Role;
import futago.cluster.model.Service;
import futago.cluster.model.Topic;
import futago.platform.ManualCommands;
import java.util.List;

/// Findings about nodes that look healthy but have no usable promotion score, so that Pacemaker
/// would not fail over to them.
public final class PromotionFindings {
  private PromotionFindings() {}

  static List<Finding> of(ClusterStatus status, PacemakerView view) {
    return view.nodes().stream()
        .map(NodeState::name)
        .filter(view::cannotPromote)
        .filter(node -> waitsThere(view, node) && hasTheNewestData(status, node))
        .map(node -> of(node, status))
        .toList();
  }

  public static Finding of(String node, ClusterStatus status) {
    Service service = status.service();
    return Finding.of(
            Finding.Kind.TRANSITIONAL,
            "cluster.finding.no-promotion",
            node,
            service.drbd(),
            ManualCommands.of(status.platform()).cleanUp(service.drbdClone()))
        .about(Topic.TAKEOVER)
        .withStep(NextStep.CLEAN_UP);
  }

  /// Whether DRBD is running unpromoted on the node. An instance in transition has no score yet.
  private static boolean waitsThere(PacemakerView view, String node) {
    return view.primitives(view.service().drbd())
        .anyMatch(each -> each.role() == Role.UNPROMOTED && each.nodes().contains(node));
  }

  /// If the node lacks the latest data, the disk state already explains the missing score.
  private static boolean hasTheNewestData(ClusterStatus status, String node) {
    return status
        .report(node)
        .flatMap(NodeReport::drbd)
        .filter(device -> device.connection().established() && device.disk() == DrbdDisk.UP_TO_DATE)
        .isPresent();
  }
}
