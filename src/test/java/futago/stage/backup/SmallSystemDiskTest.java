package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.BackupFindings;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Restores and drills on a node whose database is larger than its system disk.
@Tag("backups")
class SmallSystemDiskTest {
  private static final String COPIES = "find disk/futago-scratch -mindepth 1 -maxdepth 1";
  private LocalDatabase here;

  @BeforeEach
  void twoDatabasesWithABackup(@TempDir Path home) throws Exception {
    here = new LocalDatabase(home, "900m");
    here.limitSystemDisk("4m");
    here.must("createdb shop; createdb archive");
    here.sql("shop", "CREATE TABLE t AS SELECT 1 AS n");
    here.sql(
        "archive", "CREATE TABLE t AS SELECT n, repeat('x', 900) FROM generate_series(1, 70000) n");
    here.must("futago-backup make ''");
  }

  @AfterEach
  void stop() throws Exception {
    here.end();
  }

  private void leaveFree(int mebibytes) throws Exception {
    here.must(
        "cd disk; fallocate -l $(($(stat -f -c '%%a*%%S' .) - (%d << 20))) filler"
            .formatted(mebibytes));
  }

  @Test
  void aTableRestoreCopiesOnlyItsDatabaseToTheDataDisk() throws Exception {
    here.sql("archive", "UPDATE t SET n = -n WHERE ctid = '(0,1)'");
    here.sql("shop", "INSERT INTO t VALUES (2)");
    here.must("futago-backup copy last %s shop".formatted(here.moment()));
    int copiedMiB =
        Integer.parseInt(here.must("du -sm disk/futago-scratch/copy/data/base | cut -f 1"));
    here.must("futago-backup tables _old shop t; futago-backup discard");

    assertThat(copiedMiB).isLessThan(45);
    assertThat(here.sql("shop", "SELECT sum(n) FROM t_old")).isEqualTo("3");
    assertThat(here.must(COPIES)).isEmpty();
  }

  @Test
  void aDatabaseThatHasTakenAnotherOnesNameIsRestoredWhole() throws Exception {
    here.sql(
        "postgres", "ALTER DATABASE shop RENAME TO former; ALTER DATABASE archive RENAME TO shop");

    here.restore(here.moment() + " shop", "database _old shop");

    assertThat(here.sql("shop_old", "SELECT count(*) FROM t")).isEqualTo("70000");
  }

  @Test
  void aKilledDrillIsNotRecordedAsAFailureAndARestoreDoesNotWaitForIt() throws Exception {
    here.override("check_copy() { touch checking; sleep 600; }");
    String output =
        here.must(
            """
            futago-backup drill "$(futago-backup row)" &
            timeout 200 sh -c 'until [ -e disk/futago-scratch/drill/checking ]; do sleep 0.1; done'
            timeout 200 futago-backup copy last last shop
            """);
    assertThat(output).contains("[not-here]");
    assertThat(here.state().troubles()).isEmpty();

    here.override("");
    here.must("futago-backup discard; futago-backup drill \"$(futago-backup row)\"");
    assertThat(here.state().proven()).isPresent();
    assertThat(here.must(COPIES)).isEmpty();
  }

  @Test
  void aDrillThatIsKilledWhileItWaitsForWalLeavesNoProcess() throws Exception {
    here.override("get_wal() { touch fetching; sleep 600; }");
    here.must(
        """
        futago-backup drill "$(futago-backup row)" >/dev/null 2>&1 &
        timeout 200 sh -c 'until [ -e disk/futago-scratch/drill/fetching ]; do sleep 0.1; done'
        """);
    String restoreCommands = "pgrep -af \"[f]etch $PWD/disk/futago-scratch/drill\" || true";
    assertThat(here.must(restoreCommands)).isNotEmpty();

    here.must("futago-backup discard");

    assertThat(here.must(restoreCommands)).isEmpty();
  }

  @Test
  void theStateWarnsBeforeACopyStopsFittingAndNoCopyFillsTheDisk() throws Exception {
    assertThat(here.state().space().tightDataDisk()).isEmpty();
    leaveFree((int) (here.state().space().copyBytes() >> 20) + 96 + 10);
    assertThat(BackupFindings.of(here.state(), Instant.now()))
        .extracting(finding -> finding.what().key())
        .containsExactly("backups.tight");

    here.override(
        "restore_to() { create_copy_directory 1; while head -c 8M /dev/zero; do sleep 0.1; done"
            + " >wal; touch \"$own/full\"; }");
    assertThat(here.cause("copy last last")).isEqualTo("no-room");
    assertThat(here.must("ls var/lib/futago-backup; " + COPIES)).doesNotContain("full", "copy");
  }

  @Test
  void aTransferFailsWhenItStallsButNotWhenItIsSlow() throws Exception {
    here.override(
        """
        TRANSFER_STALL_SECONDS=3
        do_pgbackrest() { for n in {10..25}; do echo "file (1GB, 0.$n%)"; sleep "$2"; done; }
        do_try() { transfer "$1" || fail "$said"; }
        """);

    assertThat(here.must("futago-backup try 0.3")).isEqualTo("progress:0");
    assertThat(here.cause("try 900")).isEqualTo("slow");
  }
}
