package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Backups;
import futago.command.Shell;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `futago-backup` against a real database. `BackupLabTest` covers the cases that need two
/// nodes.
@Tag("backups")
class BackupProgramTest {
  private LocalDatabase here;

  @BeforeEach
  void aDatabaseWithABackup(@TempDir Path home) throws Exception {
    here = new LocalDatabase(home, "700m");
    sql(
        "CREATE TABLE orders (n serial PRIMARY KEY); INSERT INTO orders SELECT FROM"
            + " generate_series(1, 1000)");
    assertThat(here.must("futago-backup make ''")).contains("progress:100").endsWith("F");
  }

  @AfterEach
  void nothingStays() throws Exception {
    here.end();
  }

  private String sql(String sql) throws Exception {
    return here.sql("postgres", sql);
  }

  @Test
  void whatIsGoneComesBackAndWhatIsThereStays() throws Exception {
    String odd = "受注 o'; *.$(x) \\:y";
    sql(
        """
        CREATE TABLE "%s" AS SELECT 7 AS n; CREATE SCHEMA other; CREATE TABLE other.orders ();
        CREATE TABLE parts (n int REFERENCES orders) PARTITION BY LIST (n);
        CREATE TABLE part PARTITION OF parts DEFAULT; INSERT INTO parts VALUES (1)\
        """
            .formatted(odd));
    sql("CREATE DATABASE \"a=b's\"");
    here.sql("a=b's", "CREATE TABLE t AS SELECT 5 AS n");
    String before = here.moment();
    sql("DROP TABLE parts, \"%s\"; DELETE FROM orders".formatted(odd));
    sql("DROP DATABASE \"a=b's\"");
    here.must("futago-backup copy last " + before);

    assertThat(here.cause("tables _x postgres orders")).isEqualTo("several");
    assertThat(here.cause("tables _x postgres 'ord*'")).isEqualTo("no-table");
    assertThat(here.cause("tables _x \"a=b's\" t")).isEqualTo("no-database");
    // A row of `parts` references a deleted row, and a partitioned table's foreign key cannot be
    // NOT VALID.
    assertThat(here.cause("tables _x postgres public.orders parts")).isEqualTo("not-taken");
    sql("INSERT INTO orders VALUES (1)");
    here.restore(before, "tables _x postgres Public.Orders parts " + Shell.quote(odd));
    assertThat(
            sql(
                "SELECT (TABLE orders), (SELECT count(*) FROM orders_x), (TABLE parts), (TABLE \"%s\")"
                    .formatted(odd)))
        .isEqualTo("1|1000|1|7");
    here.must("futago-backup copy last " + before);
    assertThat(here.cause("tables _x postgres public.orders")).isEqualTo("in-use");

    here.must("futago-backup database _x \"a=b's\"");
    here.restore(before, "database _x postgres");
    assertThat(here.sql("a=b's", "TABLE t")).isEqualTo("5");
    assertThat(here.sql("postgres_x", "SELECT count(*) FROM orders")).isEqualTo("1000");
  }

  @Test
  void theDrillNoticesChangedBytesInArchiveAndBackup() throws Exception {
    String drill = "drill " + here.must("futago-backup row");
    here.must("futago-backup " + drill);
    assertThat(here.state().proven()).isPresent();
    for (String files : List.of("archive/pgha/*/*/*.zst", "backup/pgha/*F/bundle/1")) {
      here.must(
          "printf damaged | dd bs=1 seek=300 conv=notrunc of=$(ls nas/%s | tail -n 1)"
              .formatted(files));
      assertThat(here.cause(drill)).isEqualTo("damaged");
    }
    assertThat(here.state().failureOf("drill")).isPresent();
    assertThat(here.must("ls var/lib/futago-backup")).doesNotContain("drill");
  }

  /// Writes more WAL than the disk holds, but no faster than a busy machine can deal with it.
  private void overflowAFullRepository(String statement) throws Exception {
    here.must(
        "mount -o remount,size=300m disk; mount -o remount,size=20m nas; ! cat /dev/zero"
            + " >nas/filler");
    assertThat(here.cause("flush")).isEqualTo("full");
    here.must(
        """
        for piece in $(seq 20); do
          psql -c "%s" -c 'SELECT pg_switch_wal()' -c CHECKPOINT -c 'SELECT pg_reload_conf()'
          timeout 200 sh -c 'while [ $(ls $PGDATA/pg_wal/archive_status | grep -c ready) -gt 9 ]; do sleep 0.1; done'
        done\
        """
            .formatted(statement));
  }

  @Test
  void theWalOfAQuietDatabaseWaitsCompressedAndLeavesNoGap() throws Exception {
    overflowAFullRepository("INSERT INTO orders DEFAULT VALUES");
    String during = here.moment();
    sql("DELETE FROM orders");
    assertThat(here.must("ls $PGDATA/pg_wal/futago-spool").lines()).hasSizeGreaterThan(9);
    assertThat(here.state().failureOf("archive")).isPresent();

    here.must("rm nas/filler; futago-backup flush; ! test -e $PGDATA/pg_wal/futago-spool");

    assertThat(here.state().gaps()).isEmpty();
    assertThat(here.state().failureOf("archive")).isEmpty();
    here.must("mount -o remount,size=700m disk");
    here.restoreEverything("last " + during);
    assertThat(sql("SELECT count(*) FROM orders")).isEqualTo("1020");
  }

  @Test
  void aFullRepositoryCostsTheArchiveAlone() throws Exception {
    overflowAFullRepository(
        "SELECT pg_logical_emit_message(true, '', pg_read_binary_file('/dev/urandom', 0,"
            + " 8000000))");
    Instant lost = Instant.now().minusSeconds(1);
    String inTheGap = here.moment();
    here.must(
        """
        rm nas/filler; mount -o remount,size=300m nas
        futago-backup due Connected; futago-backup make ''; ! futago-backup due Connected\
        """);
    assertThat(here.state().gaps()).extracting(Backups.Gap::cause).containsOnly("dropped");
    assertThat(here.state().baseBackupFor(lost)).isEmpty();
    here.must("futago-backup drill $(futago-backup row)");
    // Replacement hosts have no local gap records, so the gaps must be found without them.
    List<Backups.Gap> gaps = here.state().gaps();
    here.must("rm disk/futago-backup/gap-*; futago-backup list");
    assertThat(here.state().gaps()).isEqualTo(gaps);
    assertThat(here.cause("copy last " + inTheGap)).isEqualTo("gap");
  }

  @Test
  void onlyAWholeCopyTakesThePlaceOfAStoppedDatabase() throws Exception {
    String point = "last " + here.moment();
    sql("DELETE FROM orders");
    assertThat(here.cause("prepare last '2999-01-01 00:00:00+0000'")).isEqualTo("unreached");
    assertThat(here.cause("exchange " + point)).isEqualTo("no-copy");
    here.must("futago-backup prepare " + point);
    assertThat(here.cause("exchange " + point)).isEqualTo("pacemaker");
    here.must("$as pg_ctl stop; futago-backup exchange " + point);
    String kept = here.state().replaced().getFirst();
    assertThat(here.cause("forget " + kept)).isEqualTo("not-here");
    here.must("$as pg_ctl start -l socket/log");
    assertThat(sql("SELECT count(*) FROM orders")).isEqualTo("1000");
    assertThat(here.cause("forget " + kept + "/../../data")).contains("nothing that was replaced");
    here.must("futago-backup forget " + kept);
    assertThat(here.state().replaced()).isEmpty();
    assertThat(here.must("futago-backup make ''")).endsWith("F");
  }

  @Test
  void neitherManyBackupsNorAWrongClockExpireTooMuch() throws Exception {
    here.must("futago-backup make '' full; futago-backup make '' full");
    assertThat(here.state().made()).hasSize(3);
    here.must("echo 'now() { echo 1000000000; }' >usr/local/lib/futago-backup/z.sh");
    assertThat(here.cause("make ''")).isEqualTo("clock");
    here.must(
        "echo 'now() { echo 9000000000; }' >usr/local/lib/futago-backup/z.sh; futago-backup make"
            + " ''");
    assertThat(here.state().made()).hasSize(4);
  }

  @Test
  void theEndOfTheArchiveIsToldFromAHoleInIt() throws Exception {
    here.must("futago-backup flush; futago-backup flush");
    assertThat(here.must("futago-backup copy last last"))
        .contains("result: until")
        .doesNotContain("result: short");
    String piece = here.must("ls nas/archive/pgha/*/*/*.zst | tail -n 1");
    here.must("chmod 0 " + piece);
    assertThat(here.cause("copy last last")).isEqualTo("denied");
    assertThat(here.must("rm " + piece + "; futago-backup copy last last"))
        .contains("result: short");
  }

  @Test
  void aRepositoryThatHangsKeepsNoServerFromStopping() throws Exception {
    here.must(
        """
        info=nas/archive/pgha/archive.info; mv $info kept; mkfifo -m 666 $info
        psql -c 'INSERT INTO orders DEFAULT VALUES' -c 'SELECT pg_switch_wal()'
        timeout 100 sh -c 'until pgrep -f "$PWD.*[a]rchive-push"; do sleep 0.1; done'
        $as pg_ctl stop -m fast -t 60
        mv kept $info; $as pg_ctl start -l socket/log; futago-backup flush\
        """);
    assertThat(here.state().gaps()).isEmpty();
  }

  @Test
  void aKeyIsNeverReplaced() throws Exception {
    here.must("printf 'ANOTHER\\n\\n.\\n' >whole; printf 'HALF\\n' >half");
    assertThat(here.cause("keep share <whole")).contains("another key");
    assertThat(here.cause("keep share <half")).contains("did not come whole");
    here.must("futago-backup list; sed -i s/=0/=1/ etc/futago-backup/conf.d/key.conf");
    assertThat(here.cause("list")).isEqualTo("key");
  }
}
