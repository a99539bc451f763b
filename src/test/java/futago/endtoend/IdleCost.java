package futago.endtoend;

import static java.util.stream.Collectors.toMap;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The CPU time of an idle node's services, in percent of one core.
final class IdleCost {
  /// The alert service checks more often for two minutes after a change.
  private static final Duration SETTLING = Duration.ofSeconds(130);

  /// Each check that runs at least every two minutes is part of each run.
  private static final Duration RUN = Duration.ofMinutes(2);

  private static final String SLICE = "";
  private static final String READ =
      "cd /sys/fs/cgroup/system.slice && grep usage_usec cpu.stat */cpu.stat";
  private static final Pattern USAGE = Pattern.compile("(?m)^(\\S*?)/?cpu.stat:usage_usec (\\d+)$");

  private IdleCost() {}

  /// Returns the results by service. `timers` is for the units that have ended meanwhile, and `all`
  /// adds those to Futago's services.
  static Map<String, Samples> measure(LabCluster cluster, String node, int runs) throws Exception {
    var results = new TreeMap<String, Samples>();
    Thread.sleep(SETTLING);
    for (int run = 0; run < runs; run++) {
      String[] readings =
          cluster
              .runOrFail(node, "%1$s; sleep %2$d; echo =; %1$s".formatted(READ, RUN.toSeconds()))
              .split("=", -1);
      percentages(microseconds(readings[0]), microseconds(readings[1]))
          .forEach((name, value) -> results.computeIfAbsent(name, _ -> new Samples()).add(value));
    }
    return results;
  }

  private static Map<String, Long> microseconds(String reading) {
    return USAGE
        .matcher(reading)
        .results()
        .collect(toMap(line -> line.group(1), line -> Long.parseLong(line.group(2))));
  }

  private static Map<String, Double> percentages(Map<String, Long> start, Map<String, Long> end) {
    var shares = new TreeMap<String, Double>();
    for (String unit : start.keySet().stream().filter(end::containsKey).toList()) {
      double percent = (end.get(unit) - start.get(unit)) / (RUN.toMillis() * 10.0);
      shares.merge("timers", unit.equals(SLICE) ? percent : -percent, Double::sum);
      if (unit.startsWith("futago-")) {
        shares.put(unit, percent);
      }
    }
    shares.put("all", shares.values().stream().mapToDouble(Double::doubleValue).sum());
    return shares;
  }
}
