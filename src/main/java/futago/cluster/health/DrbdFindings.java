package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdConnection;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerService;
import futago.cluster.model.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Findings about DRBD's connection and disk states.
final class DrbdFindings {
  private DrbdFindings() {}

  static List<Finding> of(ClusterStatus status) {
    var findings = new ArrayList<Finding>();
    Optional<String> alone = SurvivorNotServing.of(status).map(SurvivorNotServing::node);
    for (NodeReport report : status.nodes()) {
      if (report.drbd().isPresent()) {
        of(report.node(), report.drbd().get(), status, findings);
      } else if (isExpected(report, status) && !alone.equals(Optional.of(report.node()))) {
        findings.add(
            Finding.of(
                    Finding.Kind.TRANSITIONAL,
                    "cluster.finding.drbd-down",
                    report.node(),
                    status.drbdResource())
                .about(Topic.COPY, report.node())
                .withStep(NextStep.CLEAN_UP));
      }
    }
    return findings;
  }

  /// Whether DRBD should be up on the node. Pacemaker starts it on every node that is not in
  /// standby mode.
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
    // A finding about a split brain already explains the connection state. So does one about stale
    // data, unless the node is StandAlone.
    boolean explained =
        StaleDataFindings.explains(status)
            || SurvivorNotServing.of(status).isPresent()
            || SurvivorNotServing.startingAlone(status).isPresent();
    if (device.connection() == DrbdConnection.STAND_ALONE && !status.splitBrain()) {
      findings.add(
          Finding.of("cluster.finding.drbd-stand-alone", node, status.drbdResource())
              .about(Topic.COPY, node)
              .withStep(NextStep.RECONNECT));
    } else if (!device.connection().established()
        && !status.splitBrain()
        && !explained
        && !isWithoutPeer(status)) {
      findings.add(
          Finding.of(
                  Finding.Kind.TRANSITIONAL,
                  "cluster.finding.drbd-not-connected",
                  node,
                  device.connection().toString())
              .about(Topic.CONNECTION));
    }
    // A sync target is expected not to be UpToDate.
    if (device.connection() == DrbdConnection.SYNC_TARGET) {
      findings.add(
          Finding.of(Finding.Kind.TRANSITIONAL, "cluster.finding.drbd-syncing", node)
              .about(Topic.COPY, node));
    } else if (device.disk() != DrbdDisk.UP_TO_DATE
        && !(explained && isSound(device.disk()))
        && !(status.splitBrain() && hasCompleteCopy(device.disk()))
        && StorageFindings.failedDisk(node, status).isEmpty()) {
      findings.add(
          Finding.of(
                  Finding.Kind.TRANSITIONAL,
                  "cluster.finding.drbd-disk",
                  node,
                  device.disk().toString())
              .about(Topic.COPY, node));
    }
  }

  /// Whether a node is offline or in standby mode, so that its DRBD is expected to be down.
  private static boolean isWithoutPeer(ClusterStatus status) {
    return status.currentView().stream()
        .flatMap(view -> view.nodes().stream())
        .anyMatch(node -> !node.online() || node.condition() == NodeCondition.STANDBY);
  }

  /// Whether the disk works and only lacks the latest data.
  private static boolean isSound(DrbdDisk disk) {
    return hasCompleteCopy(disk) || disk == DrbdDisk.INCONSISTENT;
  }

  /// Whether a disk that is not UpToDate still holds a usable state of the data.
  private static boolean hasCompleteCopy(DrbdDisk disk) {
    return disk == DrbdDisk.OUTDATED || disk == DrbdDisk.CONSISTENT;
  }
}
