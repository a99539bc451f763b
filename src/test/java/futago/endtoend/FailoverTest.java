package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.endtoend.Outages.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the generated configuration against real Corosync, Pacemaker and PostgreSQL on two hosts
/// in namespaces. Each kind of failure is injected once while a client writes, and the database
/// must recover with every row. `FailoverBenchmark` measures the downtime.
@Tag("failover")
class FailoverTest {
  /// Several times the longest outage measured on a busy machine.
  private static final Duration LONG = Duration.ofMinutes(1);

  private static TwoHosts hosts;
  private static Futago futago;

  @TempDir private Path directory;

  @BeforeAll
  static void buildCluster() throws Exception {
    assertThat(
            List.of("/usr/sbin/pacemakerd", "/usr/sbin/crm", "/usr/lib/postgresql/15/bin/initdb"))
        .as("as .ci/full installs it")
        .allMatch(program -> Files.isExecutable(Path.of(program)));
    hosts = new TwoHosts();
    futago = new Futago(hosts);
    futago.build();
    futago.awaitHealthy();
  }

  @AfterAll
  static void stopHosts() throws Exception {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void serviceResumesWithAllRowsAfterEachFailure() throws Exception {
    try (var outages = new Outages(hosts, futago, directory)) {
      for (Failure failure : EnumSet.complementOf(EnumSet.of(Failure.FREEZE))) {
        Duration outage = outages.after(failure);
        log(failure + ": nothing served for " + outage.toMillis() + " ms");
        assertThat(outage).as(failure.toString()).isLessThan(LONG);
      }
      Outages.Rows rows = outages.rows();
      log(rows.acknowledged() + " rows acknowledged");
      assertThat(rows.lost()).isEmpty();
      assertThat(rows.acknowledged()).isPositive();
    }
  }

  @Test
  void aChangeOfTheAgentRestartsNothing() throws Exception {
    String server = futago.server();
    // The state after an administrator has turned maintenance mode off by hand.
    hosts.host(futago.active()).sh("crm_attribute --name maintenance-mode --update false");

    // The agent that earlier releases used.
    futago.load(
        "s,ocf:futago:pgsql,ocf:heartbeat:pgsql,; s,bindir=\"\\([^\"]*\\)\",pgctl=\\1/pg_ctl"
            + " psql=\\1/psql socketdir=/run/postgresql,");
    assertThat(hosts.host(futago.active()).sh("crm_mon -1")).contains("heartbeat:pgsql");
    assertThat(futago.server()).isEqualTo(server);
    futago.load("");
    assertThat(futago.server()).isEqualTo(server);

    futago.awaitCondition(
        "the new agent monitors",
        () -> hosts.host(futago.active()).sh("ps -eo args").contains("futago/pgsql monitor"));
    futago.awaitHealthy();
    assertThat(futago.server()).isEqualTo(server);
  }

  /// Resource management is suspended while a configuration loads, but the suspension must expire.
  @Test
  void aHostSurvivesAPowerLossWhileLoadingAConfiguration() throws Exception {
    String active = futago.active();
    hosts
        .host(active)
        .sh(
            """
            cd /usr/local/bin
            printf '#!/bin/sh\\nsleep 300\\n' >crm
            printf '#!/bin/bash\\nexec /bin/date "${@/6 minutes/20 seconds}"\\n' >date
            chmod 755 crm date
            """);
    CompletableFuture<Void> cutOff =
        CompletableFuture.runAsync(() -> assertThatThrownBy(() -> futago.load("")));
    futago.awaitCondition("left alone", () -> futago.isUnmanaged(active));

    hosts.powerOff(active);

    assertThat(cutOff).succeedsWithin(LONG);
    futago.awaitCondition("served again", () -> futago.serves(TwoHosts.peerOf(active)));
    hosts.powerOn(active);
    hosts.host(active).sh("rm /usr/local/bin/crm /usr/local/bin/date");
    futago.boot(active);
    futago.awaitHealthy();
  }
}
