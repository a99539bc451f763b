package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DataDisk;
import futago.cluster.model.GuardReport;
import futago.cluster.model.PacemakerView;
import futago.spec.FailureTimeouts;
import futago.text.Message;
import java.time.Duration;
import java.util.Optional;

/// How long a failover would take now: a fixed time, fencing, and crash recovery.
///
/// @param walBytes WAL since the last checkpoint's redo point, which crash recovery replays
/// @param detection the tolerated pause
/// @param fencing the fencing delay plus the fence device's time; zero without fencing
public record FailoverEstimate(long walBytes, Duration detection, Duration fencing) {
  /// Starting the resources on the peer.
  private static final Duration TAKEOVER = Duration.ofSeconds(2);

  /// An assumption. An IPMI agent waits 2 s after powering a node off, and again after powering it
  /// on.
  private static final Duration FENCE_DEVICE = Duration.ofSeconds(5);

  private static final long REPLAY_BYTES_PER_SECOND = 128_000_000;

  /// Empty if PostgreSQL did not answer, or if a failover is not possible.
  public static Optional<FailoverEstimate> of(ClusterStatus status) {
    return status
        .dataDisk()
        .filter(disk -> !disk.isFull() && status.hasFullRedundancy())
        .filter(_ -> status.currentView().filter(view -> !view.maintenanceMode()).isPresent())
        .filter(_ -> GuardFindings.ofLostClients(status).isEmpty())
        .flatMap(DataDisk::walSinceCheckpointBytes)
        .map(walBytes -> new FailoverEstimate(walBytes, detection(status), fencing(status)));
  }

  private static Duration detection(ClusterStatus status) {
    return Duration.ofSeconds(
        status.nodes().stream()
            .flatMap(node -> node.guard().stream())
            .mapToInt(GuardReport::toleratedPauseSeconds)
            .max()
            .orElse(FailureTimeouts.DEFAULT.pauseSeconds()));
  }

  private static Duration fencing(ClusterStatus status) {
    return status
        .currentView()
        .flatMap(PacemakerView::fencingDelay)
        .map(FENCE_DEVICE::plus)
        .orElse(Duration.ZERO);
  }

  /// The estimate, rounded to whole seconds.
  public long seconds() {
    return detection.plus(TAKEOVER).plus(fencing).toSeconds()
        + Math.round((double) walBytes / REPLAY_BYTES_PER_SECOND);
  }

  /// The estimate in a sentence.
  public Message describe() {
    return fencing.isZero()
        ? Message.of("storage.failover-estimate", seconds(), StorageMessages.size(walBytes))
        : Message.of(
            "storage.failover-estimate-fenced",
            seconds(),
            StorageMessages.size(walBytes),
            fencing.toSeconds());
  }
}
