package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Measures the downtime under load when the active node dies together with its fence device.
/// [FailoverBenchmark] cannot, because a namespace has no watchdog. It needs Debian 13.
@Tag("benchmark")
class WatchdogBenchmark {
  private static final Duration LOAD = Duration.ofSeconds(15);

  @RegisterExtension
  private static final RecommendedCluster CLUSTER = RecommendedCluster.withFenceDevices();

  @Test
  void downtimeWithADeadFenceDevice() throws Exception {
    RunningApplication application = CLUSTER.application();
    var pgbench =
        new Pgbench(
            CLUSTER.lab()::insideCommand, CLUSTER.client().address(), "app", LabCluster.PASSWORD);
    pgbench.initialize(2);
    var downtimes = new Samples();
    for (int run = 0; run < Integer.getInteger("futago.failover.runs", 3); run++) {
      String active = CLUSTER.client().servingHost();
      Process load = pgbench.start(LOAD.multipliedBy(2));
      try {
        assertThat(load.waitFor(LOAD)).as("pgbench ended early").isFalse();
        Instant failure = Instant.now();
        CLUSTER.machines().destroy(active);
        downtimes.add(application.longestPauseSince(failure).toMillis() / 1000.0);
      } finally {
        load.destroyForcibly();
      }
      CLUSTER.lab().powerOn(active);
      application.awaitRedundancy();
    }
    CLUSTER
        .client()
        .query(
            "app",
            "DROP TABLE pgbench_accounts, pgbench_branches, pgbench_history, pgbench_tellers");
    application.assertComplete(CLUSTER.client());
    log("measured: seconds of downtime " + downtimes);
  }
}
