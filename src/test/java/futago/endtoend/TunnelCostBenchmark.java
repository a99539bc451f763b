package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What the tunnel costs on the recommended cluster, with it and then without it.
@Tag("benchmark")
class TunnelCostBenchmark {
  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private static final int RUNS = 3;
  private static final String PGBENCH = "cd /; runuser -u postgres -- pgbench ";
  private static final String TRANSACTIONS =
      PGBENCH + "-n -T 8 -c %d postgres | sed -n 's/^tps = \\([0-9.]*\\).*/\\1/p'";
  private static final String BULK_WRITE =
      """
      start=$(date +%s%N)
      dd if=/dev/zero of=/mnt/pgsql-data/bulk bs=1M count=64 conv=fsync status=none || exit
      echo $((64000000000 / ($(date +%s%N) - start))); rm /mnt/pgsql-data/bulk
      """;

  private final Map<String, List<Double>> results = new LinkedHashMap<>();

  @Test
  void withAndWithoutTheTunnel() throws Exception {
    CLUSTER.machines().run(CLUSTER.client().servingHost(), PGBENCH + "-i -q -s 2 postgres");
    String serverStart = CLUSTER.client().serverStartTime();
    measureAll("tunnel");
    CLUSTER.spec().withObject("/drbd").put("tunnel", "never");
    CLUSTER.succeeds("apply", "--yes");
    CLUSTER.application().awaitRedundancy();
    assertThat(CLUSTER.client().serverStartTime()).isEqualTo(serverStart);
    measureAll("clear text");
    CLUSTER.application().assertHealthyAndComplete();
    results.forEach((name, runs) -> {
      List<Double> sorted = runs.stream().sorted().toList();
      log(
          "| %s | %.0f (%.0f to %.0f) |"
              .formatted(name, sorted.get(RUNS / 2), sorted.getFirst(), sorted.getLast()));
    });
  }

  private void measureAll(String link) throws Exception {
    for (int run = 0; run < RUNS; run++) {
      measure(link + ", transactions/s with 1 client", TRANSACTIONS.formatted(1));
      measure(link + ", transactions/s with 8 clients", TRANSACTIONS.formatted(8));
      measure(link + ", MiB/s in bulk", BULK_WRITE);
    }
  }

  private void measure(String name, String command) throws Exception {
    String figure = CLUSTER.machines().run(CLUSTER.client().servingHost(), command);
    log(name + ": " + figure);
    results.computeIfAbsent(name, _ -> new ArrayList<>()).add(Double.valueOf(figure));
  }
}
