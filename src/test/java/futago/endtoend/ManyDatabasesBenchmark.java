package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the idle CPU time and `status` of an empty cluster with those for 40 databases and
/// 5,000 tables. The hosts are namespaces, so the figure covers both, and nothing else may run
/// meanwhile.
@Tag("benchmark")
class ManyDatabasesBenchmark {
  private static final int IDLE_SECONDS = 120;
  private static final String BUSY_TICKS =
      "$(awk '/^cpu / { print $2 + $3 + $4 + $7 + $8 }' /proc/stat)";

  @Test
  void idleCostAndStatus() throws Exception {
    try (var hosts = new TwoHosts()) {
      var futago = new Futago(hosts, ExampleSpec.template(PlatformName.DEBIAN_COROSYNC));
      futago.build();
      futago.awaitHealthy();
      futago.sql("CREATE ROLE app LOGIN");
      futago.sql("CREATE DATABASE app OWNER app");
      futago.startHealthService("");
      measure("empty", hosts, futago);
      hosts
          .host(futago.active())
          .sh(
              """
              cd /; runuser -u postgres -- psql -Xq -v ON_ERROR_STOP=1 app <<'END'
              SELECT format('CREATE TABLE t%s (id int PRIMARY KEY)', n) FROM generate_series(1, 125) n \\gexec
              VACUUM ANALYZE;
              \\connect postgres
              SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'app';
              CREATE DATABASE first TEMPLATE app;
              SELECT format('CREATE DATABASE d%s TEMPLATE first', n) FROM generate_series(1, 38) n \\gexec
              CHECKPOINT;
              END
              """);
      measure("40 databases", hosts, futago);
    }
  }

  private static void measure(String name, TwoHosts hosts, Futago futago) throws Exception {
    var milliseconds = new Samples();
    for (int round = 0; round < 9; round++) {
      long start = System.nanoTime();
      assertThat(futago.context().status().groupOn()).isPresent();
      milliseconds.add((System.nanoTime() - start) / 1e6);
    }
    String ticks =
        hosts
            .network()
            .sh(
                "before=%1$s; sleep %2$d; echo $((%1$s - before))"
                    .formatted(BUSY_TICKS, IDLE_SECONDS));
    System.out.printf(
        "%s: status %s ms; %.1f %% of a CPU%n",
        name, milliseconds, Double.parseDouble(ticks) / IDLE_SECONDS);
  }
}
