package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.text.TimestampParser;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Regression tests for restores that damaged the live database or gave a wrong result. They use
/// the CLI in the Tokyo time zone.
///
/// `-Dfutago.lab.builtBy=PATH` builds the cluster and takes the first backup with that `futago`
/// release, and then upgrades it with `apply`.
@Tag("backups")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class RestoreLabTest {

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.BACKUPS);

  private static LabCluster cluster;
  private static LabInspector inspector;
  private static LabNas nas;

  @BeforeAll
  static void startLab() throws Exception {
    cluster = LAB.cluster();
    inspector = new LabInspector(cluster);
    nas = new LabNas(cluster);
    if (LabCluster.OLDER_RELEASE.isPresent()) {
      nas.futago(0, "apply");
    }
  }

  @Test
  @Order(2)
  void aLocalTimeAfterANewTablespaceRestoresOneTableAndHarmsNoOther() throws Exception {
    cluster.runOrFail(inspector.active(), "install -d -o postgres -m 700 /mnt/pgsql-data/space");
    inspector.sql("CREATE TABLESPACE big LOCATION '/mnt/pgsql-data/space'");
    inspector.sql(
        """
        CREATE TABLE other AS SELECT 7 AS n;
        CREATE TABLE accounts (id int PRIMARY KEY, balance int) TABLESPACE big;
        INSERT INTO accounts SELECT g, 100 FROM generate_series(1, 2000) g\
        """);
    String moment = localTime();
    inspector.sql(
        """
        DROP TABLE other; UPDATE accounts SET balance = 200 WHERE id <= 1000;
        INSERT INTO accounts SELECT g, 300 FROM generate_series(2001, 2200) g\
        """);
    inspector.sql("VACUUM accounts");
    inspector.sql("CHECKPOINT");

    assertThat(restore(0, "--to", moment, "--table", "other"))
        .contains(
            "Restore target: " + moment + " +09:00 (",
            "Last transaction recovered: ",
            "Rows in public.other: 1 in the backup, 1 restored.");

    // Switch over so that the table is read from disk, not from a cache.
    cluster.succeeds("switchover", "--wait", "5m");
    assertThat(inspector.sql("SELECT count(*), sum(balance) FROM accounts"))
        .isEqualTo("2200|360000");
    assertThat(inspector.sql("TABLE other")).isEqualTo("7");
    inspector.sql("DROP TABLE accounts");
    inspector.sql("DROP TABLESPACE big");
  }

  @Test
  @Order(3)
  void anUnloggedTableIsRefused() throws Exception {
    inspector.sql("CREATE UNLOGGED TABLE cart AS SELECT generate_series(1, 40) n");
    String moment = localTime();
    inspector.sql("DROP TABLE cart");

    assertThat(restore(1, "--to", moment, "--table", "cart"))
        .contains("unlogged tables (public.cart)");
    assertThat(inspector.sql("SELECT to_regclass('cart') IS NULL")).isEqualTo("t");
  }

  @Test
  @Order(4)
  void aDroppedDatabaseIsRestoredOnlyIfItFits() throws Exception {
    String active = inspector.active();
    inspector.sql("CREATE DATABASE shop");
    inspector.sqlIn(
        "shop", "CREATE TABLE orders AS SELECT n, md5(n::text) FROM generate_series(1, 300000) n");
    String moment = localTime();
    inspector.sql("DROP DATABASE shop");
    cluster.runOrFail(
        active, "cd /mnt/pgsql-data; fallocate -l $(($(stat -f -c '%a*%S' .) - 120000000)) filler");
    String started = inspector.sql("SELECT pg_postmaster_start_time()");

    assertThat(restore(1, "--to", moment, "--database", "shop"))
        .contains("would run out of disk space");
    assertThat(inspector.sql("SELECT pg_postmaster_start_time()")).isEqualTo(started);

    cluster.runOrFail(active, "rm /mnt/pgsql-data/filler");
    assertThat(restore(0, "--to", moment, "--database", "shop")).contains("300000 restored");
    assertThat(inspector.sqlIn("shop", "SELECT count(*) FROM orders")).isEqualTo("300000");
  }

  @Test
  @Order(5)
  void aRestoredCopyRunsOnTheStandby() throws Exception {
    String standby = TwoHosts.peerOf(inspector.active());
    assertThat(restore(0, "--to", localTime()))
        .contains("The restored copy is running on " + standby);
    assertThat(
            cluster.on(
                standby,
                "cd /; runuser -u postgres -- psql -XAt -h /var/lib/futago-backup/copy app -c"
                    + " 'TABLE other'"))
        .isEqualTo("7");
    restore(0, "--discard-copy");
    assertThat(nas.futago(0, "drill", "restore")).contains("amcheck found no corruption");
  }

  /// The disaster recovery that follows has the same index and the same `include_dir`.
  @Test
  @Order(6)
  void pagilaWithAnExpressionIndexAndAnAbsoluteIncludeIsRestoredInEveryWay() throws Exception {
    String active = inspector.active();
    inspector.sql("CREATE DATABASE pagila");
    inspector.load("pagila", FilmDatabase.files());
    inspector.sqlIn(
        "pagila",
        """
        CREATE EXTENSION unaccent;
        CREATE FUNCTION f_unaccent(text) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT public.unaccent($1)';
        CREATE TABLE c (n text); INSERT INTO c VALUES ('a'); CREATE INDEX ON c (f_unaccent(n));
        CREATE OR REPLACE FUNCTION f_unaccent(text) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT unaccent($1)'\
        """);
    cluster.runOrFail(
        active,
        "cd /mnt/pgsql-data/data; install -d -o postgres conf.d;"
            + " echo \"include_dir '$PWD/conf.d'\" >>postgresql.conf");
    nas.futago(0, "backup");
    assertThat(nas.futago(0, "drill", "restore"))
        .contains("Verified: ", "Not checked: pagila.public.c_f_unaccent_idx");
    String moment = localTime();

    inspector.sqlIn("pagila", "DROP TABLE c");
    assertThat(restore(1, "--to", moment, "--table", "c"))
        .contains("Database: app", "\"c\" was not found", "use --database");
    assertThat(restore(0, "--to", moment, "--database", "pagila", "--table", "c"))
        .contains("Rows in public.c: 1 in the backup, 1 restored.");
    inspector.sql("DROP DATABASE pagila");
    assertThat(restore(0, "--to", moment, "--database", "pagila"))
        .contains("Rows in public.film: 1000 in the backup, 1000 restored.");
    inspector.sqlIn("pagila", "DELETE FROM c");
    restore(0, "--to", moment, "--everything", "--confirm", "pgha");
    assertThat(inspector.sqlIn("pagila", "SELECT n FROM c WHERE f_unaccent(n) = 'a'"))
        .isEqualTo("a");
    restore(0, "--erase-replaced", "--confirm", "pgha");
  }

  @Test
  @Order(7)
  void aRehearsalOnSpareHostsOnlyReadsTheRepository() throws Exception {
    assertThat(restore(3, "--everything", "--rehearse", "--confirm", "pgha"))
        .contains("two spare hosts");
    cluster.runOrFail(inspector.active(), "futago-backup flush");
    nas.recreateMachinesKeepingRepository();
    if (nas.isShare()) {
      // On the new hosts, an account of the NFS client has the UID that postgres had.
      nas.run("chown -R 926:926 " + LabNas.DIRECTORY);
    }
    String before = repository();

    assertThat(restore(0, "--everything", "--rehearse", "--confirm", "pgha"))
        .contains("Rows in public.orders of database shop: 300000.", "The rehearsal is complete");
    inspector.sql("UPDATE other SET n = 8; SELECT pg_switch_wal()");
    cluster.runOnBothOrFail("systemctl start futago-backup.service");
    assertThat(nas.futago(1, "backup")).contains("does not write to their repository");
    assertThat(nas.futago(1, "backups")).contains("does not take backups of its own");
    nas.futago(0, "apply", "--from", "backup");
    assertThat(repository()).isEqualTo(before);

    assertThat(nas.futago(3, "remove", "--erase-data", "--confirm", "pgha")).contains("pgha@");
    assertThat(restore(0, "--replace-original", "--confirm", "pgha")).contains("Verified: ");
    nas.futago(0, "backups");
  }

  private static String restore(int status, String... options) throws Exception {
    String output = nas.futago(status, "restore", options);
    LabCluster.log(output);
    return output;
  }

  private static String repository() throws Exception {
    return cluster.on(
        "witness", "find " + LabNas.DIRECTORY + " -printf '%p %s %T@\\n' | sort | md5sum");
  }

  /// Returns the current time as a user in Tokyo would type it.
  private static String localTime() throws Exception {
    String now = cluster.on(inspector.active(), "sleep 1; date -u +%FT%T.%3NZ");
    return TimestampParser.EXACT.format(Instant.parse(now).atZone(LabNas.ZONE));
  }
}
