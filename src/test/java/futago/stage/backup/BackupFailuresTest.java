package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.platform.program.BackupCause;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backups survive what an owner does to the server, or record why they cannot.
@Tag("backups")
class BackupFailuresTest {
  private static final String OLD_TABLE = "SELECT to_regclass('public.futago_backup') IS NOT NULL";

  private LocalDatabase here;

  @BeforeEach
  void startDatabase(@TempDir Path home) throws Exception {
    here = new LocalDatabase(home, "700m");
  }

  @AfterEach
  void stopDatabase() throws Exception {
    here.end();
  }

  @Test
  void backupsContinueWithStrayFilesTimeoutsAndNoDatabaseNamedPostgres() throws Exception {
    here.must(
        """
        createuser app; createdb -O app app; dropdb --maintenance-db=app postgres
        psql -Xq app <<END
        CREATE TABLE t AS SELECT 1 AS n;
        ALTER ROLE postgres SET idle_session_timeout = '100ms';
        ALTER DATABASE app SET statement_timeout = 1; ALTER DATABASE app SET role = app;
        END
        cp $PGDATA/postgresql.conf $PGDATA/old.conf; cp $PGDATA/PG_VERSION $PGDATA/base/1/1259.bak
        mkdir -m 700 $PGDATA/lost+found; ln -s postgresql.conf $PGDATA/link; ln -s /nonexistent $PGDATA/dangling
        """);

    assertThat(here.must("futago-backup begin; futago-backup make ''").lines())
        .filteredOn(line -> line.startsWith("result: file-skipped"))
        .map(line -> line.replaceFirst(".*/data/", ""))
        .containsExactlyInAnyOrder("old.conf", "base/1/1259.bak", "lost+found", "link", "dangling");
    assertThat(here.must("futago-backup drill $(futago-backup row)")).contains("result: proven");
    assertThat(here.restore("last", "database _x app")).contains("rows\tpublic.t\t1\t1");
    assertThat(here.must("futago-backup prepare last last")).contains("app\tpublic.t\t1");
  }

  @Test
  void eachFailureIsRecordedWithItsCause() throws Exception {
    sql("CREATE DATABASE \"two\nlines\"");
    assertThat(here.cause("make ''")).isEqualTo("database-name");
    sql("DROP DATABASE \"two\nlines\"");

    here.must("chown root $PGDATA/pg_ident.conf");
    assertThat(here.cause("make ''")).isEqualTo("data-file");
    assertThat(recorded().details()).endsWith("/data/pg_ident.conf");

    here.must(
        """
        chown postgres $PGDATA/pg_ident.conf; futago-backup make ''
        sed -i '1i local all all scram-sha-256' $PGDATA/pg_hba.conf
        """);
    assertThat(here.state().troubles()).isEmpty();
    here.restart();
    assertThat(here.cause("row")).isEqualTo("no-login");
    assertThat(recorded().details()).contains("no password supplied");
    here.must("rm disk/futago-backup/trouble-backup");
    assertThat(here.cause("make ''")).isEqualTo("no-login");
    assertThat(recorded().name()).isEqualTo("no-login");
  }

  @Test
  void theMarkerTouchesNoObjectOfTheApplication() throws Exception {
    here.must("futago-backup make ''");
    // What earlier releases wrote.
    String old = "1798164619.7." + here.state().made().getLast().label();
    sql(
        "CREATE TABLE public.futago_backup (mark text); INSERT INTO futago_backup VALUES ('%s')"
            .formatted(old));
    sql("SELECT pg_create_restore_point('%s')".formatted(old));
    sql(
        """
        CREATE PUBLICATION everything FOR ALL TABLES;
        CREATE FUNCTION refuse() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no DDL''; END';
        CREATE EVENT TRIGGER no_ddl ON ddl_command_start EXECUTE FUNCTION refuse()\
        """);

    here.must("futago-backup row");
    assertThat(sql(OLD_TABLE)).isEqualTo("f");
    assertThat(here.must("futago-backup drill " + old)).contains("result: proven");
    assertThat(here.cause("drill 1.1." + here.state().made().getLast().label()))
        .isEqualTo("damaged");

    sql(
        """
        DROP EVENT TRIGGER no_ddl; CREATE ROLE app; GRANT CREATE ON SCHEMA public TO app; SET ROLE app;
        CREATE TABLE futago_backup (mark text); INSERT INTO futago_backup VALUES ('mine')\
        """);
    here.must("futago-backup row");
    assertThat(sql("TABLE futago_backup")).isEqualTo("mine");
  }

  @Test
  void rootOpensNothingThatPostgresHasPutInItsWay() throws Exception {
    String isRunning =
        """
        bash -c 'BACKUP_STATE_DIRECTORY=$PWD/var/lib/futago-backup; . "$0"
          if test_restore_is_running; then echo running; else echo idle; fi' %s
        """
            .formatted(Path.of("installer-resources/alert/check-backups.sh").toAbsolutePath());
    here.must("futago-backup discard");
    assertThat(here.must(isRunning)).isEqualTo("idle");
    assertThat(here.must("flock var/lib/futago-backup/restore.lock " + isRunning))
        .isEqualTo("running");
    here.must(
        "install -m 600 /dev/null private; ln -sf $PWD/private var/lib/futago-backup/restore.lock");
    assertThat(here.must("flock private " + isRunning)).isEqualTo("idle");

    here.must(
        "rm var/lib/futago-backup/restore.lock; mv disk/data disk/kept; ln -s $PWD/etc"
            + " disk/futago-backup/offered");
    assertThat(here.cause("complete")).isEqualTo("no-copy");
    here.must("mv -T disk/kept disk/data");
  }

  @Test
  void theSwitchDoesNotWaitForAnotherRestoreWithTheDatabaseStopped() throws Exception {
    here.must("futago-backup discard");
    LocalDatabase.Said said =
        here.run(
            "flock var/lib/futago-backup/restore.lock timeout 120 futago-backup offer last last");

    assertThat(said.words()).contains("restore-running");
  }

  private BackupCause recorded() throws Exception {
    return BackupCause.of(here.state().failureOf("backup").orElseThrow().words());
  }

  private String sql(String sql) throws Exception {
    return here.sql("postgres", sql);
  }
}
