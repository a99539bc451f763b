package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdConnection;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a person should know about the replicated disk.
final class DrbdFindings {
  private DrbdFindings() {}

  static List<Finding> of(ClusterStatus status) {
    var findings = new ArrayList<Finding>();
    Optional<String> alone = LeftAlone.of(status).map(LeftAlone::node);
    for (NodeReport report : status.nodes()) {
      if (report.drbd().isPresent()) {
        of(report.node(), report.drbd().get(), status, findings);
      } else if (isExpected(report, status) && !alone.equals(Optional.of(report.node()))) {
        findings.add(Finding.of("cluster.finding.drbd-down", report.node(), status.drbdResource()));
      }
    }
    return findings;
  }

  /// Pacemaker stops DRBD on a node that stands by, and starts it on any other.
  private static boolean isExpected(NodeReport report, ClusterStatus status) {
    return status.hasDrbd()
        && report.pacemaker() == PacemakerService.RUNNING
        && report.trouble().isEmpty()
        && status
            .pacemaker()
            .flatMap(view -> view.node(report.node()))
            .map(node -> node.condition() != NodeCondition.STANDBY)
            .orElse(true);
  }

  private static void of(
      String node, DrbdDevice device, ClusterStatus status, List<Finding> findings) {
    // A split brain says all that is to be said about the connection, and so do old data, but for a
    // node that does not even try.
    boolean explained = OldDataFindings.explains(status) || LeftAlone.of(status).isPresent();
    if (device.connection() == DrbdConnection.STAND_ALONE && !status.splitBrain()) {
      findings.add(Finding.of("cluster.finding.drbd-stand-alone", node, status.drbdResource()));
    } else if (!device.connection().established()
        && !status.splitBrain()
        && !explained
        && !isWithoutPeer(status)) {
      findings.add(
          Finding.of("cluster.finding.drbd-not-connected", node, device.connection().toString()));
    }
    // While data arrives the disk is not UpToDate, and that is as it should be.
    if (device.connection() == DrbdConnection.SYNC_TARGET) {
      findings.add(Finding.of("cluster.finding.drbd-syncing", node));
    } else if (device.disk() != DrbdDisk.UP_TO_DATE
        && !(explained && isSound(device.disk()))
        && StorageFindings.failedDisk(node, status).isEmpty()) {
      findings.add(Finding.of("cluster.finding.drbd-disk", node, device.disk().toString()));
    }
  }

  /// Where a node is away or stands by, its DRBD is down as a matter of course.
  private static boolean isWithoutPeer(ClusterStatus status) {
    return status.known().stream()
        .flatMap(view -> view.nodes().stream())
        .anyMatch(node -> !node.online() || node.condition() == NodeCondition.STANDBY);
  }

  /// It lacks nothing but newer data.
  private static boolean isSound(DrbdDisk disk) {
    return disk == DrbdDisk.OUTDATED
        || disk == DrbdDisk.CONSISTENT
        || disk == DrbdDisk.INCONSISTENT;
  }
}
