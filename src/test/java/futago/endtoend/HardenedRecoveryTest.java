package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Real faults are still recovered after the owner has hardened both nodes.
@Tag("failover")
class HardenedRecoveryTest {
  private static final List<String> HARDENING =
      List.of(
          "statistics-revoked",
          "template-dropped",
          "japanese-messages",
          "local-passwords",
          "no-login-shell",
          "full-host-name",
          "ping-blocked-on-active");

  private static final String POSTMASTER = "$(head -n 1 /mnt/pgsql-data/data/postmaster.pid)";

  private static AdministeredCluster cluster;

  private String server;

  @BeforeAll
  static void hardenCluster() throws Exception {
    cluster = new AdministeredCluster();
    cluster.awaitAllClear();
    for (String action : HARDENING) {
      cluster.owner("do", action, cluster.futago().active());
    }
  }

  @AfterAll
  static void stopHosts() throws Exception {
    cluster.close();
  }

  @BeforeEach
  void clusterServes() throws Exception {
    cluster.futago().awaitHealthy();
    // Clearing the last failure makes Pacemaker probe the resource again.
    cluster.activeHost().sh("crm_resource --wait --timeout=60s");
    cluster.asClient("TRUNCATE cache; INSERT INTO cache VALUES (1)");
    server = cluster.serverStartTime().orElseThrow();
  }

  @Test
  void aCrash() throws Exception {
    cluster.activeHost().sh("kill -KILL " + POSTMASTER);

    assertRestartedBecauseOf("[crashed]");
  }

  @Test
  void aFrozenServerIsShutDownCleanly() throws Exception {
    cluster.activeHost().sh("pkill -STOP -x postgres");

    assertRestartedBecauseOf("[hung]");
    assertThat(cluster.asClient("SELECT count(*) FROM cache")).isEqualTo("1");
  }

  /// No signal wakes a process that a debugger holds.
  @Test
  void aHangThatNeedsForceIsReportedWithItsLoss() throws Exception {
    cluster
        .activeHost()
        .sh(
            """
            setsid -f perl -e 'require "syscall.ph"; syscall(SYS_ptrace(), 16, 0 + shift, 0, 0); 1 while wait > 0' \
              %s </dev/null >/dev/null 2>&1
            """
                .formatted(POSTMASTER));

    assertRestartedBecauseOf("[hung]");
    assertThat(cluster.asClient("SELECT count(*) FROM cache")).isEqualTo("0");
    cluster.awaitReport("warning\temptied");
  }

  /// The agent's own login fails earlier, for its password. Only the client check sees this error.
  @Test
  void deletedSharedMemory() throws Exception {
    // The statistics of this many tables need a segment of their own.
    cluster.asClient(
        "DO $$ BEGIN FOR n IN 1..1500 LOOP EXECUTE format('CREATE TABLE t%s ()', n); END LOOP; END"
            + " $$");
    cluster.activeHost().sh("rm /dev/shm/PostgreSQL.*");

    assertRestartedBecauseOf("[shared-memory]");
  }

  @Test
  void aSmartShutdownThatNeverEnds() throws Exception {
    cluster
        .activeHost()
        .sh(
            """
            setsid -f psql -X 'host=%s user=app password=app' -c '\\! sleep 300' </dev/null >/dev/null 2>&1
            until pgrep -f '^postgres: app app .* idle'; do sleep 0.1; done
            kill -TERM %s
            """
                .formatted(cluster.futago().address(), POSTMASTER));

    assertRestartedBecauseOf("[stopped]");
    assertThat(cluster.asClient("SELECT count(*) FROM cache")).isEqualTo("1");
  }

  @Test
  void aSmartShutdownWithASessionThatIsAlwaysBusy() throws Exception {
    cluster
        .activeHost()
        .sh(
            """
            setsid -f psql -X 'host=%s user=app password=app' -c 'DO $$ BEGIN LOOP END LOOP; END $$' </dev/null >/dev/null 2>&1
            until pgrep -f '^postgres: app app .* DO'; do sleep 0.1; done
            kill -TERM %s
            """
                .formatted(cluster.futago().address(), POSTMASTER));

    assertRestartedBecauseOf("[stopped]");
    assertThat(cluster.asClient("SELECT count(*) FROM cache")).isEqualTo("1");
  }

  private void assertRestartedBecauseOf(String tag) throws Exception {
    cluster
        .futago()
        .awaitCondition(
            "a new server serves",
            () -> cluster.serverStartTime().filter(time -> !time.equals(server)).isPresent());
    assertThat(cluster.activeHost().sh("crm_mon -1")).contains(tag);
  }
}
