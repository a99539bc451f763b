package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A restore does not harm the live database.
@Tag("backups")
class RestoreSafetyTest {
  private LocalDatabase here;

  @BeforeEach
  void aDatabaseWithABackup(@TempDir Path home) throws Exception {
    here = new LocalDatabase(home, "700m");
    here.must("futago-backup make ''");
  }

  @AfterEach
  void nothingStays() throws Exception {
    here.end();
  }

  private String sql(String sql) throws Exception {
    return here.sql("postgres", sql);
  }

  @Test
  void aTablespaceCreatedAfterTheBackupIsNotReplayedIntoTheLiveFiles() throws Exception {
    String location = here.must("install -d -o postgres -m 700 disk/space; echo $PWD/disk/space");
    sql("CREATE TABLESPACE big LOCATION '%s'".formatted(location));
    sql(
        """
        CREATE TABLE other AS SELECT 7 AS n;
        CREATE TABLE accounts (id int PRIMARY KEY, balance int) TABLESPACE big;
        INSERT INTO accounts SELECT g, 100 FROM generate_series(1, 1000) g\
        """);
    String moment = here.moment();
    sql(
        """
        DROP TABLE other; UPDATE accounts SET balance = 200 WHERE id <= 500;
        INSERT INTO accounts SELECT g, 300 FROM generate_series(1001, 1100) g\
        """);
    sql("VACUUM accounts");
    sql("CHECKPOINT");

    here.restore(moment, "tables _x postgres other accounts");
    assertThat(here.cause("prepare last " + moment)).isEqualTo("tablespaces");

    here.restart();
    assertThat(sql("SELECT count(*), sum(balance) FROM accounts")).isEqualTo("1100|180000");
    assertThat(sql("SELECT count(*), sum(balance) FROM accounts_x")).isEqualTo("1000|100000");
    assertThat(sql("TABLE other")).isEqualTo("7");
  }

  @Test
  void theTemporaryServerHasNoNetworkAndWritesOnlyToItsOwnDirectory() throws Exception {
    here.must("futago-backup copy last last");
    String process = "/proc/$(head -n 1 var/lib/futago-backup/copy/data/postmaster.pid)";

    assertThat(here.must("awk -F: 'NR > 2 { print $1 }' %s/net/dev".formatted(process)))
        .doesNotContain("eth", "en");
    assertThat(here.must("readlink %s/ns/net".formatted(process)))
        .isNotEqualTo(here.must("readlink /proc/self/ns/net"));
    assertThat(
            here.must(
                    "awk '$6 ~ /^rw/ && !/futago-sandbox/ { print $5 }' %s/mountinfo"
                        .formatted(process))
                .lines())
        .allMatch(path -> path.startsWith("/dev/") || path.endsWith("/futago-backup/copy"))
        .hasSize(4);
    assertThat(here.must("cat %s/mountinfo".formatted(process))).doesNotContain("/disk");
  }

  @Test
  void aLoadNeverFillsTheLiveDisk() throws Exception {
    sql("CREATE DATABASE shop");
    here.sql(
        "shop", "CREATE TABLE big AS SELECT n, repeat('x', 900) FROM generate_series(1, 70000) n");
    here.must("futago-backup copy last " + here.moment());
    sql("CREATE DATABASE futago_half_1_2");
    here.must("cd disk; fallocate -l $(($(stat -f -c '%a*%S' .) - 120000000)) filler");

    assertThat(here.cause("tables _x shop big")).isEqualTo("live-room");
    assertThat(here.failure("database _x shop").details()).contains("MiB needed");
    // As if the estimate were too low.
    here.override("need_space_for() { :; }");
    assertThat(here.cause("database _x shop")).isEqualTo("live-room");

    String log = here.must("cat socket/log");
    assertThat(sql("SELECT datname FROM pg_database WHERE oid >= 16384")).as(log).isEqualTo("shop");
    assertThat(log).doesNotContain("No space left", "PANIC");
  }

  @Test
  void anInterruptedLoadLeavesNothingRunning() throws Exception {
    sql(
        """
        CREATE TABLE pause (seconds int); INSERT INTO pause VALUES (0);
        CREATE FUNCTION slow(n int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT n FROM public.pause, pg_sleep(seconds)';
        CREATE TABLE t AS SELECT 1 AS n; CREATE INDEX ON t (slow(n))\
        """);
    String moment = here.moment();
    sql("DROP TABLE t; UPDATE pause SET seconds = 900");
    here.must("futago-backup copy last " + moment);

    here.must(
        """
        await() { timeout 120 sh -c 'until psql -XAtc "$0" | grep -qx t; do sleep 0.05; done' "$1"; }
        futago-backup tables _x postgres t & restore=$!
        await "SELECT true FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
        kill $restore
        await "SELECT count(*) = 0 FROM pg_stat_activity WHERE application_name = 'futago-restore'"
        """);

    assertThat(sql("SELECT to_regclass('t') IS NULL")).isEqualTo("t");
  }

  @Test
  void aForeignKeyDoesNotMakeWritersWaitBehindAnOpenTransaction() throws Exception {
    sql(
        """
        CREATE TABLE customers (id int PRIMARY KEY); INSERT INTO customers VALUES (1);
        CREATE TABLE invoices (customer int REFERENCES customers); INSERT INTO invoices VALUES (1)\
        """);
    String moment = here.moment();
    sql("DROP TABLE invoices");
    here.must("futago-backup copy last " + moment);

    // The open transaction commits only after the concurrent insert has succeeded.
    here.must(
        """
        await() { timeout 120 sh -c 'until psql -XAtc "$0" | grep -q .; do sleep 0.05; done' "$1"; }
        mkfifo commands; psql -Xq <commands & exec 3>commands
        echo 'BEGIN; INSERT INTO customers VALUES (2);' >&3
        await "SELECT 1 FROM pg_locks WHERE relation = 'customers'::regclass"
        futago-backup tables _x postgres invoices 3>&- & restore=$!
        await "SELECT 1 FROM pg_locks WHERE NOT granted"
        psql -Xqc "SET statement_timeout = '30s'; INSERT INTO customers VALUES (3)"
        echo 'COMMIT;' >&3; exec 3>&-; wait $restore
        """);

    assertThat(sql("SELECT convalidated FROM pg_constraint WHERE contype = 'f'")).isEqualTo("t");
    assertThat(sql("SELECT count(*) FROM customers")).isEqualTo("3");
  }
}
