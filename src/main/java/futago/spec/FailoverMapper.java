package futago.spec;

import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// Reads, checks and writes the `failover` section of `cluster.json`.
final class FailoverMapper {
  private static final String PING_TARGETS = "failover.pingTargets";
  private static final int MAX_PING_TARGETS = 10;
  private static final IntRange RECOVERY_SECONDS = new IntRange(1, 600, "spec.failover.seconds");

  /// Without any delay and without a witness, the two nodes could power each other off.
  private static final IntRange FENCING_DELAY_SECONDS = new IntRange(1, 60, "spec.failover.delay");

  private static final IntRange HEARTBEAT_SECONDS = new IntRange(2, 8, "spec.failover.heartbeat");

  /// DRBD's `ping-timeout` ends at 30 s.
  private static final IntRange PAUSE_SECONDS = new IntRange(3, 30, "spec.failover.pause");

  private FailoverMapper() {}

  static FailoverSpec read(FieldReader spec) {
    FieldReader fields =
        spec.optionalSection(
            "failover",
            "pingTargets recoverySeconds fencingDelaySeconds witnessHeartbeatSeconds"
                + " toleratedPauseSeconds watchdog");
    List<String> targets =
        fields.has("pingTargets")
            ? fields.textList("pingTargets", NetworkRules.ADDRESS).stream()
                .map(Ip::canonical)
                .distinct()
                .toList()
            : List.of();
    if (targets.size() > MAX_PING_TARGETS) {
      fields.reject(
          "pingTargets", Message.of("spec.failover.too-many", targets.size(), MAX_PING_TARGETS));
    }
    return new FailoverSpec(
        targets,
        fields.number("recoverySeconds", RECOVERY_SECONDS),
        fields.number("fencingDelaySeconds", FENCING_DELAY_SECONDS),
        fields.number("witnessHeartbeatSeconds", HEARTBEAT_SECONDS),
        fields.number("toleratedPauseSeconds", PAUSE_SECONDS),
        fields.has("watchdog") ? Optional.of(fields.flag("watchdog")) : Optional.empty());
  }

  static void check(ClusterSpec spec, Problems problems) {
    checkPingTargets(spec, problems);
    if (spec.failover().watchdog().orElse(false) && !spec.hasWitnessAndFenceDevices()) {
      problems.add("failover.watchdog", Message.of("spec.failover.watchdog"));
    }
  }

  /// Rejects the cluster's own addresses as ping targets. A node always reaches itself, so they
  /// prove nothing about the network.
  private static void checkPingTargets(ClusterSpec spec, Problems problems) {
    List<String> own =
        Stream.concat(
                Stream.of(spec.virtualIp().address()),
                spec.nodes().stream()
                    .flatMap(node -> Stream.of(node.address(), node.replicationAddress())))
            .toList();
    spec.failover().pingTargets().stream()
        .filter(own::contains)
        .forEach(target -> problems.add(PING_TARGETS, Message.of("spec.failover.own", target)));
  }

  static void write(FailoverSpec failover, ObjectNode root) {
    if (failover.equals(FailoverSpec.DEFAULT)) {
      return;
    }
    ObjectNode json = root.putObject("failover");
    if (!failover.pingTargets().isEmpty()) {
      failover.pingTargets().forEach(json.putArray("pingTargets")::add);
    }
    failover.recoverySeconds().ifPresent(seconds -> json.put("recoverySeconds", seconds));
    failover.fencingDelaySeconds().ifPresent(seconds -> json.put("fencingDelaySeconds", seconds));
    failover
        .witnessHeartbeatSeconds()
        .ifPresent(seconds -> json.put("witnessHeartbeatSeconds", seconds));
    failover
        .toleratedPauseSeconds()
        .ifPresent(seconds -> json.put("toleratedPauseSeconds", seconds));
    failover.watchdog().ifPresent(wanted -> json.put("watchdog", wanted));
  }
}
