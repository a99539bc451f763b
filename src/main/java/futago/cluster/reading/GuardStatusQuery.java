package futago.cluster.reading;

import futago.cluster.model.GuardReport;
import futago.cluster.model.GuardReport.Network;
import futago.command.Probe;
import futago.command.Template;
import futago.spec.FailureTimeouts;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the state of `futago-guard`: whether its unit is active, and its status file, which has
/// lines of `key value`.
final class GuardStatusQuery {
  /// The service rewrites the file at least every 10 s.
  private static final Duration STALE = Duration.ofMinutes(2);

  static final Probe PROBE =
      Probe.unchecked("guard", Template.render("scripts/guard-status.sh", Map.of()));

  private GuardStatusQuery() {}

  /// Empty for a node without the service.
  static Optional<GuardReport> parse(String answer) {
    var values = new HashMap<String, String>();
    answer
        .lines()
        .map(line -> line.strip().split("\\s+", 2))
        .forEach(words -> values.putIfAbsent(words[0], words.length > 1 ? words[1] : ""));
    if (!values.containsKey("unit") && !values.containsKey("now")) {
      return Optional.empty();
    }
    boolean running = values.getOrDefault("unit", "active").equals("active") && !isStale(values);
    Map<String, String> current = running ? values : Map.of();
    String targets = current.getOrDefault("targets", "");
    return Optional.of(
        new GuardReport(
            running,
            network(current.getOrDefault("network", "")),
            current.getOrDefault("interface", ""),
            targets.isEmpty() ? List.of() : List.of(targets.split("\\s+")),
            number(values, "pause")
                .map(Long::intValue)
                .orElse(FailureTimeouts.DEFAULT.pauseSeconds()),
            values.containsKey("watchdog"),
            number(values, "watchdog").map(Instant::ofEpochSecond)));
  }

  private static Optional<Long> number(Map<String, String> values, String key) {
    return Optional.ofNullable(values.get(key))
        .filter(text -> text.matches("\\d{1,12}"))
        .map(Long::valueOf);
  }

  private static boolean isStale(Map<String, String> values) {
    String now = values.getOrDefault("now", "");
    String written = values.getOrDefault("uptime", "");
    return now.matches("\\d{1,12}")
        && written.matches("\\d{1,12}")
        && Long.parseLong(now) - Long.parseLong(written) > STALE.toSeconds();
  }

  private static Network network(String word) {
    return switch (word) {
      case "reachable" -> Network.REACHABLE;
      case "silent" -> Network.SILENT;
      case "filtered" -> Network.FILTERED;
      case "no-carrier" -> Network.NO_CARRIER;
      case "no-targets" -> Network.NO_TARGETS;
      case "unwatched" -> Network.UNWATCHED;
      default -> Network.UNKNOWN;
    };
  }
}
