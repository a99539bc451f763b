package futago.operation.database;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.context.ExitStatus;
import futago.stage.postgresql.DatabaseNode;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// `futago activity` on a real PostgreSQL.
class ActivityTest extends NativeTest {
  @Test
  void theBlockerIsNamedAndCanBeEnded() throws Exception {
    cluster.as("app", "app", "CREATE TABLE stock AS SELECT 1 AS n");
    cluster.open("app", "app", "BEGIN; UPDATE stock SET n = 2");
    String holder = cluster.awaitSession("state = 'idle in transaction' AND query LIKE 'UPDATE%'");
    assertThat(cluster.succeeds("activity"))
        .contains("idle in an open transaction")
        .doesNotContain("waiting for locks");
    Process waiter = cluster.open("app", "app", "UPDATE stock SET n = n + 10");
    cluster.awaitSession("wait_event_type = 'Lock'");

    assertThat(cluster.succeeds("activity"))
        .contains(
            "Session " + holder + " (app in app",
            "is holding them up",
            "waiting for session " + holder)
        .containsPattern("CPU: \\d+ %");
    assertThat(cluster.fails(ExitStatus.REFUSED, "activity", "--cancel", holder, "--yes"))
        .contains("end the session");
    cluster.succeeds("activity", "--terminate", holder, "--yes");

    waiter.getOutputStream().close();
    assertThat(waiter.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(cluster.sql("app", "TABLE stock")).isEqualTo("11");
    assertThat(cluster.succeeds("activity", "--terminate", holder, "--yes"))
        .contains("Nothing to do");
  }

  @Test
  void aCanceledStatementKeepsItsSession() throws Exception {
    cluster.open("app", "app", "SELECT pg_sleep(300), 'host=x password=canary'");
    String pid = cluster.awaitSession("wait_event = 'PgSleep'");
    assertThat(cluster.succeeds("activity", "--json"))
        .contains("pg_sleep(300)")
        .doesNotContain("canary");

    cluster.succeeds("activity", "--cancel", pid, "--yes");

    assertThat(cluster.sql("app", "SELECT state FROM pg_stat_activity WHERE pid = " + pid))
        .isEqualTo("idle");
  }

  @Test
  void theSlowestStatementComesFirstAndNoExtensionStays() throws Exception {
    cluster.as("app", "app", "SELECT pg_sleep(0.4) AS report; SELECT pg_sleep(0.4) AS report");

    assertThat(cluster.succeeds("activity"))
        .containsPattern("most time\n.* calls: 2; app in app\n.*AS report");

    assertThat(cluster.sql("postgres", "SELECT extname FROM pg_extension")).isEqualTo("plpgsql");
  }

  @Test
  void anExistingClusterGetsTheStatisticsAtItsNextRestart() throws Exception {
    DatabaseNode node = cluster.node();
    node.asOwner("sed -i '/^shared_preload_libraries/d; /^pg_stat_statements/d' postgresql.conf");
    assertThat(node.restarts()).isTrue();
    assertThat(cluster.succeeds("activity")).contains("does not record this");

    node.applyWithoutRestart();

    assertThat(cluster.succeeds("activity")).contains("after its next restart");
    assertThat(node.restarts()).isTrue();
    assertThat(cluster.succeeds("activity")).doesNotContain("record this");
  }
}
