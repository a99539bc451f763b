package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Backups;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the reported state of a backup repository is accurate, and that no cluster destroys
/// another cluster's backups.
@Tag("backups")
class RepositoryTest {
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
  void anOlderBackupStandsInForADamagedOne() throws Exception {
    sql("CREATE TABLE t AS SELECT 1 AS n");
    here.must("futago-backup make '' full; futago-backup make ''");
    sql("UPDATE t SET n = 2");
    here.must(
        "printf damaged | dd bs=1 seek=300 conv=notrunc of=$(ls nas/backup/pgha/*F/bundle/1 | tail"
            + " -n 1)");

    assertThat(here.restore("last", "tables _x postgres t"))
        .containsPattern("fallback\t\\S+\t" + here.state().made().getFirst().label());
    assertThat(sql("TABLE t_x")).isEqualTo("2");
  }

  @Test
  void aMissingSegmentIsAGapUntilItIsBack() throws Exception {
    here.must("futago-backup flush; sleep 2; futago-backup flush");
    String segment = here.must("ls nas/archive/pgha/*/*/*.zst | tail -n 1");
    Instant inTheHole = Instant.now();
    here.must("mv %s lost; futago-backup flush; futago-backup check_archive".formatted(segment));

    assertThat(here.state().baseBackupFor(inTheHole)).isEmpty();
    here.must(
        "futago-backup due Connected; sleep 1; futago-backup make ''; ! futago-backup due"
            + " Connected");
    assertThat(here.state().baseBackupFor(inTheHole)).isEmpty();

    here.must("mv lost %s; futago-backup check_archive".formatted(segment));
    assertThat(here.state().gaps()).isEmpty();
  }

  @Test
  void corruptionFailsTheBackupAndTheDrill() throws Exception {
    sql("CREATE TABLE t AS SELECT generate_series(1, 5000) n; CREATE INDEX i ON t (n)");
    String index = "$PGDATA/" + sql("SELECT pg_relation_filepath('i')");
    here.must(
        """
        $as pg_ctl stop; printf 0123456789abcdef | dd bs=1 seek=12000 conv=notrunc of=%s
        $as pg_ctl start -l socket/log\
        """
            .formatted(index));

    assertThat(here.cause("make ''")).isEqualTo("corrupt");
    assertThat(here.state().corrupt()).containsExactly(here.state().made().getLast().label());
    assertThat(here.cause("drill $(futago-backup row)")).isEqualTo("corrupt");

    assertThat(here.must("futago-backup prepare last last"))
        .contains("public.t\t5000")
        .doesNotContain("from-corrupt");

    // An index with missing rows still has valid page checksums.
    sql("REINDEX INDEX i");
    here.must("futago-backup make ''");
    sql("UPDATE pg_index SET indisready = false WHERE indexrelid = 'i'::regclass");
    sql("INSERT INTO t VALUES (0); UPDATE pg_index SET indisready = true");
    assertThat(here.failure("drill $(futago-backup row)").details())
        .contains("lacks matching index tuple");
    sql("REINDEX INDEX i");
    assertThat(here.must("futago-backup drill $(futago-backup row)")).contains("indexes-checked");
  }

  @Test
  void aLowerRetentionFreesAFullRepository() throws Exception {
    here.must("for each in 1 2 3; do futago-backup make '' full; done");
    here.must("mount -o remount,size=$(($(du -sk nas | cut -f 1) + 1500))k nas");
    assertThat(here.cause("make '' full")).isEqualTo("full");

    here.passDays(30);
    here.must("futago-backup make '' full");

    assertThat(here.state().made()).hasSize(2);
  }

  @Test
  void aRestoredClusterOnlyReadsUntilItReplacesTheOriginal() throws Exception {
    sql("CREATE TABLE t AS SELECT 1 AS n");
    here.must("futago-backup flush");
    becomeNewHosts();
    String files = "find nas -printf '%p %s %T@\\n' | sort";
    String before = here.must(files);

    restoreEverything();
    sql("UPDATE t SET n = 2; SELECT pg_switch_wal()");
    assertThat(here.state().readOnly()).isTrue();
    assertThat(here.cause("make ''")).isEqualTo("read-only");
    assertThat(here.cause("begin")).isEqualTo("read-only");
    here.must("! futago-backup due Connected; $as pg_ctl stop");
    assertThat(here.must(files)).isEqualTo(before);

    // The original cluster turns out to be running and archives more WAL.
    here.must(
        """
        mv disk/data disk/spare; mv disk/futago-backup disk/spare-notes; mv disk/original disk/data
        mv disk/original-notes disk/futago-backup; $as pg_ctl start -l socket/log
        psql -c 'UPDATE t SET n = 3'; futago-backup flush; $as pg_ctl stop -m immediate
        rm -r disk/data disk/futago-backup; mv disk/spare disk/data; mv disk/spare-notes disk/futago-backup
        $as pg_ctl start -l socket/log\
        """);
    assertThat(here.cause("adopt")).isEqualTo("original-alive");

    restoreEverything();
    here.must(
        "futago-backup adopt; futago-backup make ''; futago-backup drill $(futago-backup row)");
    assertThat(sql("TABLE t")).isEqualTo("3");
    assertThat(here.state().readOnly()).isFalse();
    assertThat(here.state().foreign()).isEmpty();
    here.must("ls nas/archive/pgha/*/00000002.history");
  }

  /// Earlier releases let a trial restore write a backup on a later timeline.
  @Test
  void expiryKeepsTheWalOfKeptBackupsBesideAnotherClustersBackup() throws Exception {
    becomeNewHosts();
    restoreEverything();
    here.must(
        """
        futago-backup adopt; futago-backup make ''; $as pg_ctl stop -m immediate
        rm -r disk/data disk/futago-backup; mv disk/original disk/data; mv disk/original-notes disk/futago-backup
        $as pg_ctl start -l socket/log; futago-backup make ''\
        """);
    assertThat(here.state().foreign()).hasSize(1);
    assertThat(here.state().made()).hasSize(2).allMatch(Backups.Backup::full);

    sql("CREATE TABLE t AS SELECT 1 AS n");
    for (int night = 0; night < 2; night++) {
      here.passDays(30);
      here.must("futago-backup make '' full");
      here.must("futago-backup copy %s last".formatted(here.state().made().getFirst().label()));
      assertThat(here.must("$as psql -XAt -h $PWD/var/lib/futago-backup/copy -c 'TABLE t'"))
          .isEqualTo("1");
    }
    assertThat(here.state().foreign()).isEmpty();
  }

  private void becomeNewHosts() throws Exception {
    here.must(
        """
        $as pg_ctl stop -m immediate; mv disk/data disk/original; mv disk/futago-backup disk/original-notes
        install -d -o postgres -m 700 disk/data; $as initdb -N; futago-backup notes
        cp disk/original/postgresql.conf disk/data; $as pg_ctl start -l socket/log\
        """);
  }

  private void restoreEverything() throws Exception {
    here.must(
        """
        futago-backup prepare last last; $as pg_ctl stop; futago-backup exchange last last
        $as pg_ctl start -l socket/log\
        """);
  }
}
