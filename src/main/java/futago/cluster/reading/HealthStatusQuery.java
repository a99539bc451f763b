package futago.cluster.reading;

import futago.cluster.model.ClientCheck;
import futago.cluster.model.Finding;
import futago.cluster.model.HealthReport;
import futago.cluster.model.Requirement;
import futago.cluster.model.ServerState;
import futago.cluster.model.WarningType;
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

  private static final String UNMET = WarningType.UNMET.code() + "-";

  private HealthStatusQuery() {}

  /// Empty for a node without the service.
  static Optional<HealthReport> parse(String node, String status, String unit) {
    Map<String, String> fields = fields(status);
    if (secondsSince("uptime", fields) <= STALE_SECONDS) {
      return Optional.of(
          new HealthReport(
              true,
              ClientCheck.parse(
                  node, fields.getOrDefault("state", ""), fields.getOrDefault("detail", "")),
              secondsSince("checked", fields),
              ServerState.parse(fields.getOrDefault("server", "")),
              status.lines().flatMap(line -> warning(line).stream()).toList(),
              HealthEvents.rollback(node, status),
              HealthEvents.thaw(node, status)));
    }
    // A service that runs without a current result might only be slow. If it hangs, systemd
    // restarts it.
    return switch (unit.strip()) {
      case "" -> Optional.of(HealthReport.STOPPED).filter(_ -> fields.containsKey("uptime"));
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
    String code = words.get(1);
    List<String> values = words.subList(3, words.size());
    boolean isUrgent = words.get(2).equals("now");
    if (code.startsWith(UNMET) && values.size() == 3) {
      return new Requirement(code.substring(UNMET.length()), values.get(1), values.get(2))
          .unmetOn(values.getFirst())
          .map(finding -> new HealthReport.Warning(WarningType.UNMET, finding, isUrgent));
    }
    return Stream.of(WarningType.values())
        .filter(type -> type != WarningType.UNMET && type.code().equals(code))
        .findFirst()
        .map(type ->
            new HealthReport.Warning(type, Finding.of(type.key(), values.toArray()), isUrgent));
  }
}
