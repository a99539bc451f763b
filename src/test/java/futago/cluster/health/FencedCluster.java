package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.Situation;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/// Statuses of a cluster with fence devices, in which alice runs the database and bob is offline.
public final class FencedCluster {
  private static final String OFFLINE = "pacemaker-2.1.5 offline-bob";
  private static final String ENABLED =
      "alice: stonith-enabled=\"false\" -> stonith-enabled=\"true\"";

  private static final String ACTIVE_IS_OK =
      "alice: health = uptime 9\\tstate ok true ok\\tchecked 9\\nnow 9";
  private static final String STANDBY_IS_BLOCKED =
      "bob: health = uptime 9\\tstate no-answer false ok\\tchecked 9\\nnow 9";

  private FencedCluster() {}

  /// bob was fenced this long ago, and has not come back.
  public static ClusterStatus fenced(Duration ago) {
    return withEvent("reboot", "success", ago);
  }

  static ClusterStatus withEvent(String action, String result, Duration ago) {
    return Situation.of(
            List.of(OFFLINE, ENABLED, event("alice", action, result, ago), "bob: silent"))
        .status();
  }

  /// Pacemaker has just recorded a success in a cluster with a watchdog.
  ///
  /// @param confirmed when a fence device last confirmed a fencing
  static ClusterStatus withWatchdog(Instant confirmed) {
    return Situation.of(
            List.of(
                OFFLINE,
                ENABLED,
                event("alice", "reboot", "success", Duration.ZERO),
                "alice: guard = unit active\nwatchdog " + confirmed.getEpochSecond(),
                "bob: silent"))
        .status();
  }

  /// Both nodes are healthy again after bob was fenced this long ago.
  static ClusterStatus recovered(Duration ago) {
    return Situation.of(List.of("pacemaker-2.1.5 healthy", event("both", "reboot", "success", ago)))
        .status();
  }

  /// bob has restarted, but the network is still cut, so its client check fails.
  ///
  /// @param fencing whether fencing is enabled, and bob has therefore no quorum
  static ClusterStatus stillCutOff(boolean fencing) {
    var lines =
        new ArrayList<>(
            List.of(
                OFFLINE,
                "bob: mirrored",
                "bob: ro:Primary -> ro:Secondary",
                "bob: with_quorum=\"true\" -> with_quorum=\"false\"",
                ACTIVE_IS_OK,
                STANDBY_IS_BLOCKED));
    if (fencing) {
      lines.addAll(List.of(ENABLED, event("alice", "reboot", "success", Duration.ofSeconds(40))));
    }
    return Situation.of(lines).status();
  }

  /// bob was fenced this long ago. Now it is up without Pacemaker, and its client check fails.
  static ClusterStatus stoppedAndBlocked(Duration ago) {
    return Situation.of(
            List.of(
                OFFLINE,
                ENABLED,
                event("alice", "reboot", "success", ago),
                ACTIVE_IS_OK,
                STANDBY_IS_BLOCKED))
        .status();
  }

  private static String event(String node, String action, String result, Duration ago) {
    Instant taken = Situation.of(List.of("pacemaker-2.1.5 healthy")).status().taken();
    String completed =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSSSS xxx")
            .format(taken.minus(ago).atOffset(ZoneOffset.ofHours(9)));
    return "%s: <status -> <fence_history><fence_event action=\"%s\" target=\"bob\" status=\"%s\" completed=\"%s\"/></fence_history><status"
        .formatted(node, action, result, completed);
  }
}
