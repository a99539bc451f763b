package futago.cluster.reading;

import futago.cluster.model.ClientCheck;
import futago.cluster.model.Finding;
import futago.cluster.model.HealthReport;
import futago.cluster.model.Requirement;
import futago.cluster.model.ServerState;
import futago.command.Probe;
import futago.platform.program.HealthProgram;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the state of `futago-health`: its status file, which is one line of tab-separated fields,
/// and its warnings.
final class HealthStatusQuery {
  /// The service rewrites the file every second, and at least every 10 s.
  private static final long STALE_SECONDS = 20;

  /// Runs with every poll.
  static final Probe STATUS =
      Probe.unchecked(
          "health",
          """
          if [ -e %1$s/status ]; then
            cat %1$s/status %1$s/*.warnings
            read -r futago_now futago_idle </proc/uptime
            echo "now ${futago_now%%.*}"
          fi\
          """
              .formatted(HealthProgram.RUN_DIRECTORY));

  static final Probe UNIT =
      Probe.unchecked(
          "health-unit",
          "[ ! -e %s ] || systemctl is-active %s.service"
              .formatted(HealthProgram.UNIT, HealthProgram.SERVICE));

  private static final String UNMET = "unmet-";

  /// The warnings that `futago-alert` reports too.
  private static final Map<String, String> WARNINGS =
      Map.ofEntries(
          Map.entry("connections", "health.warning.connections"),
          Map.entry("wraparound", "health.warning.wraparound"),
          Map.entry("invalid-index", "health.warning.invalid-index"),
          Map.entry("slot", "health.warning.slot"),
          Map.entry("configuration", HealthReport.Warning.CONFIGURATION),
          Map.entry("fallback", "health.warning.fallback"),
          Map.entry("limited", "health.warning.limited"),
          Map.entry("local-login", "health.warning.local-login"),
          Map.entry("unchecked", "health.warning.unchecked"),
          Map.entry("read-only", "health.warning.read-only"),
          Map.entry("inodes", "health.warning.inodes"),
          Map.entry("rollback-conflict", HealthReport.Warning.ROLLBACK_CONFLICT),
          Map.entry("rollback-silent", HealthReport.Warning.ROLLBACK_SILENT),
          Map.entry("rollback-unprotected", "health.rollback.unprotected"),
          Map.entry("rollback-stopped", "health.rollback.stopped"),
          Map.entry("forced-stop", HealthReport.Warning.FORCED_STOP),
          Map.entry("emptied", HealthReport.Warning.EMPTIED));

  private HealthStatusQuery() {}

  /// Empty for a node without the service.
  static Optional<HealthReport> parse(String node, String status, String unit) {
    Map<String, String> fields = fields(status);
    if (fields.containsKey("uptime")) {
      return Optional.of(
          secondsSince("uptime", fields) > STALE_SECONDS
              ? HealthReport.STOPPED
              : new HealthReport(
                  true,
                  ClientCheck.parse(
                      node, fields.getOrDefault("state", ""), fields.getOrDefault("detail", "")),
                  secondsSince("checked", fields),
                  ServerState.parse(fields.getOrDefault("server", "")),
                  status.lines().flatMap(line -> warning(line).stream()).toList(),
                  HealthEvents.rollback(node, status),
                  HealthEvents.thaw(node, status)));
    }
    return switch (unit.strip()) {
      case "" -> Optional.empty();
      case "active" -> Optional.of(HealthReport.STARTING);
      default -> Optional.of(HealthReport.STOPPED);
    };
  }

  /// The part of the answer that changes only if the result does.
  static String state(String status) {
    Map<String, String> fields = fields(status);
    return fields.getOrDefault("state", "") + (secondsSince("uptime", fields) > STALE_SECONDS);
  }

  private static Map<String, String> fields(String status) {
    var fields = new HashMap<String, String>();
    status
        .lines()
        .filter(line -> !line.startsWith("warning\t") && !line.startsWith("event\t"))
        .flatMap(line -> Stream.of(line.split("\t")))
        .map(field -> field.split(" ", 2))
        .filter(words -> words.length == 2)
        .forEach(words -> fields.putIfAbsent(words[0], words[1].strip()));
    return fields;
  }

  private static long secondsSince(String field, Map<String, String> fields) {
    String now = fields.getOrDefault("now", "");
    String then = fields.getOrDefault(field, "");
    return now.matches("\\d{1,12}") && then.matches("\\d{1,12}")
        ? Long.parseLong(now) - Long.parseLong(then)
        : Long.MAX_VALUE;
  }

  private static Optional<HealthReport.Warning> warning(String line) {
    List<String> words = List.of(line.split("\t"));
    if (words.size() < 4 || !words.getFirst().equals("warning")) {
      return Optional.empty();
    }
    return finding(words.get(1), words.subList(3, words.size()))
        .map(finding -> new HealthReport.Warning(finding, words.get(2).equals("now")));
  }

  private static Optional<Finding> finding(String code, List<String> values) {
    if (code.startsWith(UNMET) && values.size() == 3) {
      return new Requirement(code.substring(UNMET.length()), values.get(1), values.get(2))
          .unmetOn(values.getFirst());
    }
    if (code.equals("rollback-older") && values.size() == 2) {
      return Optional.of(
          Finding.of(HealthReport.Warning.ROLLBACK_OLDER, values.getFirst(), values.getLast()));
    }
    return Optional.ofNullable(WARNINGS.get(code)).map(key -> Finding.of(key, values.toArray()));
  }
}
