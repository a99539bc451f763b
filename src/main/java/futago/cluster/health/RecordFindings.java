package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerService;
import futago.cluster.model.RecordReport;
import futago.cluster.model.RecordReport.Standing;
import futago.cluster.model.Topic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Findings about each node's standing in the witness's record of who has the current data. A
/// witness that does not answer is a subject of [WitnessFindings].
public final class RecordFindings {
  private RecordFindings() {}

  static List<Finding> of(ClusterStatus status) {
    return status.nodes().stream()
        .flatMap(report ->
            Stream.concat(ofService(report).stream(), ofStandby(report.node(), status).stream()))
        .toList();
  }

  /// The service starts before Pacemaker, so a node that is still booting is not reported.
  private static Optional<Finding> ofService(NodeReport report) {
    return report
        .record()
        .filter(record -> !record.running() && report.pacemaker() == PacemakerService.RUNNING)
        .map(_ -> Findings.ofStoppedService("cluster.finding.record-stopped", report.node()));
  }

  /// Present if the node is an up-to-date standby that reaches the record, but could not claim it.
  /// That is normal for a few seconds after a resynchronization, a boot or the witness's return.
  public static Optional<Finding> ofStandby(String node, ClusterStatus status) {
    return status
        .report(node)
        .filter(_ -> status.groupOn().filter(active -> !active.equals(node)).isPresent())
        .filter(report -> report.drbd().filter(DrbdDevice::isSameOnBoth).isPresent())
        .flatMap(NodeReport::record)
        .filter(record -> record.running() && !record.unreachable())
        .filter(record -> !record.allowsTakeoverBy(node))
        .map(record -> ofObstacle(node, record).about(Topic.STANDING, node));
  }

  private static Finding ofObstacle(String node, RecordReport record) {
    if (record.standing() == Standing.UNREADABLE) {
      return Finding.of("cluster.finding.record-stamp", node);
    }
    return Finding.of(
        Finding.Kind.TRANSITIONAL,
        record.standing() == Standing.BLANK
            ? "cluster.finding.record-blank"
            : "cluster.finding.record-pending",
        node);
  }

  /// Present if DRBD is suspended until its handler has asked the record. The standing does not
  /// show this, because the service waits for the disk too.
  static Optional<Finding> ofWaitingWrites(ClusterStatus status) {
    return status
        .suspendedOn()
        .flatMap(status::report)
        .filter(report -> report.record().isPresent())
        .filter(report -> report.drbd().orElseThrow().peerDisk() == DrbdDisk.UNKNOWN)
        .map(NodeReport::node)
        .map(node ->
            Finding.of(
                "cluster.finding.record-awaited", node, TransientState.peerOf(node, status)));
  }
}
