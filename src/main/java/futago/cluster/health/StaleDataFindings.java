package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdFenceConstraint;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.StaleData;
import futago.cluster.model.Topic;
import futago.text.Message;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Findings about stale data, and about the DRBD resource fencing that keeps it from being
/// promoted.
public final class StaleDataFindings {
  private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm");
  private static final DateTimeFormatter BEFORE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

  private StaleDataFindings() {}

  static List<Finding> of(ClusterStatus status) {
    var findings = new ArrayList<Finding>();
    if (isReported(status)) {
      findings.add(ofNode(status));
    }
    leftOver(status).ifPresent(fence -> findings.add(ofLeftOver(fence)));
    if (!status.unfenced().isEmpty()) {
      findings.add(
          Finding.of(
              status.service().builtByFutago()
                  ? "cluster.finding.unfenced"
                  : "cluster.finding.unfenced-foreign",
              String.join(", ", status.unfenced())));
    }
    return findings;
  }

  /// Whether to report stale data. It is expected on a node in standby mode, and the finding that
  /// the database is down takes precedence.
  private static boolean isReported(ClusterStatus status) {
    return explains(status)
        && SurvivorNotServing.of(status).isEmpty()
        && status
            .pacemaker()
            .flatMap(view -> view.node(status.oldData().orElseThrow().node()))
            .filter(node -> node.condition() == NodeCondition.STANDBY)
            .isEmpty();
  }

  /// Whether stale data explains the DRBD disk and connection states. A node that is
  /// resynchronizing has its own finding.
  public static boolean explains(ClusterStatus status) {
    return status.oldData().flatMap(StaleData::newestOn).isPresent()
        && status.nodes().stream()
            .flatMap(report -> report.drbd().stream())
            .noneMatch(device -> device.connection().established());
  }

  /// The finding that a node has stale data. Call it only if the status has stale data.
  public static Finding ofNode(ClusterStatus status) {
    StaleData old = status.oldData().orElseThrow();
    return Finding.of(
            Finding.Kind.TRANSITIONAL,
            "cluster.finding.old-data",
            old.node(),
            old.newestOn().orElse(""),
            since(status))
        .about(Topic.CONNECTION);
  }

  /// The finding that a leftover constraint blocks failover although the nodes are in sync.
  public static Finding ofLeftOver(DrbdFenceConstraint fence) {
    return Finding.of(
            Finding.Kind.TRANSITIONAL, "cluster.finding.fence-left", fence.newestOn(), fence.id())
        .about(Topic.CONSTRAINT)
        .withStep(NextStep.CLEAN_UP);
  }

  /// The fencing constraint that DRBD should have removed, because the nodes are in sync.
  public static Optional<DrbdFenceConstraint> leftOver(ClusterStatus status) {
    return status
        .pacemaker()
        .flatMap(PacemakerView::fence)
        .filter(_ ->
            status.nodes().stream()
                .flatMap(report -> report.drbd().stream())
                .anyMatch(DrbdDevice::isSameOnBoth));
  }

  /// A sentence fragment that says since when the data is stale; an empty string if unknown.
  public static Object since(ClusterStatus status) {
    return status
        .oldData()
        .flatMap(StaleData::since)
        .<Object>map(since -> Message.of("cluster.since", formatTime(since, status.taken())))
        .orElse("");
  }

  private static String formatTime(Instant since, Instant now) {
    ZonedDateTime time = since.atZone(ZoneId.systemDefault());
    boolean today = time.toLocalDate().equals(now.atZone(time.getZone()).toLocalDate());
    return (today ? TODAY : BEFORE).format(time);
  }
}
