package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.endtoend.Outages.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures a writing client's downtime with Futago and with the peers that are installed. Options:
/// - `-Dfutago.failover.runs=N`: runs of each failure, 7 by default;
/// - `-Dfutago.failover.only=REGEX`: the products whose name contains a match;
/// - `-Dfutago.failover.failures=HANG,CLIENT_PORT`: other failures than the usual three;
/// - `-Dfutago.failover.load=PT45S`: runs `pgbench` for that long before each failure.
@Tag("benchmark")
class FailoverBenchmark {
  /// A product: its name, a program whose presence shows that it is installed, and its factory.
  private record Entry(String name, String program, Function<TwoHosts, Contender> made) {}

  private static final List<Entry> ENTRIES =
      List.of(
          new Entry(
              "Futago, witness, 3 s",
              "/usr/bin/corosync-qnetd",
              hosts -> Futago.withWitness(hosts, 3)),
          new Entry(
              "Futago, witness, 10 s",
              "/usr/bin/corosync-qnetd",
              hosts -> Futago.withWitness(hosts, 10)),
          new Entry(
              "Futago, fencing and witness",
              "/usr/bin/corosync-qnetd",
              Futago::withFencingAndWitness),
          new Entry("Futago, unprotected", "/usr/sbin/pacemakerd", Futago::new),
          new Entry("Patroni, synchronous", "/usr/bin/patroni", Patroni::new),
          new Entry(
              "Patroni, shortest timeouts", "/usr/bin/patroni", Patroni::withShortestTimeouts),
          new Entry("pg_auto_failover", "/usr/bin/pg_autoctl", AutoFailover::new));

  private final int runs = Integer.getInteger("futago.failover.runs", 7);

  private final Duration load = Duration.parse(System.getProperty("futago.failover.load", "PT0S"));

  @TempDir private Path directory;

  @Test
  void downtimeOfEachProduct() throws Exception {
    var table = new ArrayList<String>();
    Pattern only = Pattern.compile(System.getProperty("futago.failover.only", ""));
    for (Entry entry : ENTRIES.stream().filter(each -> only.matcher(each.name()).find()).toList()) {
      if (Files.isExecutable(Path.of(entry.program()))) {
        table.add(row(entry));
      } else {
        table.add("| " + entry.name() + " | is not installed |");
      }
      log(table.getLast());
    }
    System.out.println("Seconds, median (shortest to longest): " + failures() + "; rows, lost");
    table.forEach(System.out::println);
  }

  private String row(Entry entry) throws Exception {
    try (var hosts = new TwoHosts()) {
      Contender contender = entry.made().apply(hosts);
      contender.build();
      contender.awaitHealthy();
      var pgbench = new Pgbench(hosts, contender);
      if (load.isPositive()) {
        pgbench.initialize();
      }
      Map<Failure, Samples> outages = new LinkedHashMap<>();
      try (var measured = new Outages(hosts, contender, directory)) {
        for (Failure failure : failures()) {
          for (int run = 0; run < runs; run++) {
            long outage = measure(measured, pgbench, failure).toMillis();
            log("%s, %s: %d ms".formatted(entry.name(), failure, outage));
            outages.computeIfAbsent(failure, _ -> new Samples()).add(outage / 1000.0);
          }
        }
        Outages.Rows rows = measured.rows();
        return "| %s | %s | %,d, %d |"
            .formatted(
                entry.name(),
                outages.values().stream().map(Samples::toString).collect(Collectors.joining(" | ")),
                rows.acknowledged(),
                rows.lost().size());
      }
    }
  }

  /// The load is still running when the failure strikes.
  private Duration measure(Outages outages, Pgbench pgbench, Failure failure) throws Exception {
    if (!load.isPositive()) {
      return outages.after(failure);
    }
    Process running = pgbench.start(load.plusSeconds(15));
    try {
      assertThat(running.waitFor(load)).as("pgbench ended early").isFalse();
      return outages.after(failure);
    } finally {
      running.destroyForcibly();
    }
  }

  private static List<Failure> failures() {
    String only = System.getProperty("futago.failover.failures");
    return only == null
        ? Failure.USUAL
        : Stream.of(only.split(",", -1)).map(Failure::valueOf).toList();
  }
}
