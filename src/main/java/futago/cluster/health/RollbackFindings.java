package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.Finding;
import futago.cluster.model.HealthReport.Warning;
import futago.cluster.model.NextStep;
import futago.cluster.model.Rollback;
import futago.cluster.model.Topic;
import futago.cluster.model.WarningType;
import java.util.List;
import java.util.stream.Stream;

/// Findings about a data disk that has gone back in time.
final class RollbackFindings {
  /// The warnings that explain why DRBD is not replicating, most severe first.
  private static final List<WarningType> OBSTACLES =
      List.of(
          WarningType.ROLLBACK_CONFLICT, WarningType.ROLLBACK_SILENT, WarningType.ROLLBACK_OLDER);

  private RollbackFindings() {}

  static boolean isObstacle(Warning warning) {
    return OBSTACLES.contains(warning.type());
  }

  /// What keeps DRBD from replicating. Each finding appears once, even if both nodes report it.
  static List<Finding> ofObstacles(ClusterStatus status) {
    return OBSTACLES.stream()
        .flatMap(
            type -> ClientFindings.warnings(status).filter(each -> each.type() == type).limit(1))
        .map(warning ->
            warning.type() == WarningType.ROLLBACK_CONFLICT
                ? warning.finding().about(Topic.SPLIT_BRAIN).withStep(NextStep.COMPARE)
                : warning.finding())
        .toList();
  }

  /// Whether DRBD is waiting for a comparison that one node does not answer.
  static boolean isComparisonUnanswered(ClusterStatus status) {
    return ClientFindings.warnings(status)
        .anyMatch(each -> each.type() == WarningType.ROLLBACK_SILENT);
  }

  /// Explains the full resynchronization, until both disks are UpToDate.
  static List<Finding> ofResynchronization(ClusterStatus status) {
    boolean inSync =
        status.nodes().stream()
            .flatMap(report -> report.drbd().stream())
            .anyMatch(DrbdDevice::isSameOnBoth);
    if (inSync || !ofObstacles(status).isEmpty()) {
      return List.of();
    }
    return recent(status)
        .filter(rollback -> !rollback.resynchronized())
        .map(rollback ->
            Finding.of("health.rollback.resynchronizing", rollback.node())
                .about(Topic.COPY, rollback.node()))
        .toList();
  }

  /// Each node's last rollback, for as long as the node reports it.
  static Stream<Rollback> recent(ClusterStatus status) {
    return status.nodes().stream()
        .flatMap(report -> report.health().stream())
        .flatMap(health -> health.lastRollback().stream());
  }
}
