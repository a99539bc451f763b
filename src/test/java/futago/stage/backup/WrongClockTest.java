package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.BackupFindings;
import futago.cluster.model.Backups;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A wrong clock changes neither what a restore returns nor whether backups continue.
@Tag("backups")
class WrongClockTest {
  private static final String INSERT = "INSERT INTO t DEFAULT VALUES";

  private NodeClock clock;
  private LocalDatabase here;

  @BeforeEach
  void aDatabaseWithABackup(@TempDir Path home) throws Exception {
    clock = NodeClock.start(home);
    here = clock.database();
    here.sql("postgres", "CREATE TABLE t (n serial)");
    here.must("futago-backup make ''; sleep 1");
  }

  @AfterEach
  void stop() throws Exception {
    here.end();
  }

  @ParameterizedTest
  @ValueSource(strings = {"P3D", "-P3D", "PT8S"})
  void timesDuringAndAfterAWrongClockAreRestored(Duration error) throws Exception {
    Instant before = insert();
    clock.set(error, INSERT);
    Instant during = insert();
    insert();
    clock.set(Duration.ZERO, INSERT);
    Instant after = insert();
    here.sql("postgres", "DELETE FROM t");

    assertThat(here.state().recoveryRanges()).hasSize(1);
    assertThat(rowsAt(before, "")).isEqualTo(1);
    assertThat(rowsAt(during, "")).isEqualTo(3);
    here.restoreEverything("last " + NodeClock.target(after, ""));
    assertThat(here.sql("postgres", "SELECT count(*) FROM t")).isEqualTo("6");
  }

  @Test
  void aClockThatIsRightAgainBeforeItIsNotedCutsNoRestoreShort() throws Exception {
    here.must("futago-backup note_clock; sleep 3");
    insert();
    String first = clock.setAndNoteLater(Duration.ofSeconds(90), INSERT);
    here.sql("postgres", "SELECT pg_switch_wal()");
    String second = clock.setAndNoteLater(Duration.ZERO, INSERT);
    here.must(first + "; " + second);
    Instant after = insert();
    here.sql("postgres", "DELETE FROM t");

    assertThat(here.must("grep -c ^step disk/futago-backup/time-index")).isEqualTo("2");
    assertThat(rowsAt(after, "")).isEqualTo(4);
  }

  @Test
  void aClockThatIsSetBackWhileItIsBeingNotedMisdatesNothing() throws Exception {
    clock.setUnnoticed(Duration.ofDays(3));
    insert();
    here.must("chmod a+w " + clock.file());
    here.override(
        """
        eval "real_$(declare -f server_sql)"
        server_sql() { [[ $1 != *clock_timestamp* ]] || echo +0 >%s; real_server_sql "$@"; }
        """
            .formatted(clock.file()));
    here.must("futago-backup note_clock");
    insert();
    Instant after = insert();
    here.sql("postgres", "DELETE FROM t");
    here.must("futago-backup note_clock");

    assertThat(rowsAt(after, "")).isEqualTo(3);
  }

  @Test
  void commitsFromTheFutureThatTheIndexLacksAreSkippedOrRefused() throws Exception {
    insert();
    clock.setUnnoticed(Duration.ofDays(3));
    Instant during = insert();
    insert();
    clock.setUnnoticed(Duration.ZERO);
    Instant after = insert();
    here.sql("postgres", "DELETE FROM t");

    assertThat(rowsAt(after, "")).isEqualTo(4);
    assertThat(here.cause("prepare last " + NodeClock.target(during, ""))).isEqualTo("undated");
  }

  @Test
  void aTimeThatOccurredTwiceNeedsItsOccurrence() throws Exception {
    Instant time = insert();
    here.must("sleep 4");
    insert();
    Duration back = Duration.between(Instant.now(), time).minusSeconds(4);
    clock.set(back, INSERT);
    here.must("sleep 6");
    insert();
    here.must("sleep 1");

    Backups backups = here.state();
    assertThat(backups.canTryRestoreTo(time, 0)).isFalse();
    assertThat(backups.canTryRestoreTo(time, 2)).isTrue();
    assertThat(here.cause("copy last " + NodeClock.target(time, ""))).isEqualTo("ambiguous");
    assertThat(rowsAt(time, "#1")).isEqualTo(1);
    assertThat(rowsAt(time, "#2")).isEqualTo(3);
  }

  @Test
  void aFailoverToANodeWithAWrongClockCostsOnlyThatTime() throws Exception {
    Instant before = insert();
    here.must("sleep 1");
    clock.failOver(Duration.ofDays(400));
    Instant during = insert();
    clock.set(Duration.ZERO, INSERT);
    here.must("sleep 1");
    Instant after = insert();

    assertThat(rowsAt(before, "")).isEqualTo(1);
    assertThat(rowsAt(after, "")).isEqualTo(4);
    assertThat(here.state().canTryRestoreTo(during, 0)).isFalse();
    assertThat(here.cause("copy last " + NodeClock.target(during, ""))).isEqualTo("skipped");
  }

  @Test
  void backupsContinueAfterOneFromTheFutureAndNoneExpiresEarly() throws Exception {
    here.must("futago-backup make '' full; futago-backup make '' full");
    clock.setUnnoticed(Duration.ofDays(3650));
    here.override("do_note_clock() { :; }");
    here.must(
        """
        futago-backup due; futago-backup make ''
        echo "gap $(($(date +%s) - 5)) $(date +%s) dropped" >disk/futago-backup/gap-future
        """);
    clock.setUnnoticed(Duration.ZERO);

    here.must("futago-backup due; futago-backup make ''; ! futago-backup due; sleep 1");
    Instant time = insert();
    here.must("futago-backup make ''; futago-backup make '' full");

    Backups backups = here.state();
    assertThat(backups.made()).hasSize(7);
    assertThat(BackupFindings.of(backups, Instant.now())).isEmpty();
    assertThat(backups.baseBackupFor(time)).contains(backups.made().get(4));
    assertThat(rowsAt(time, "")).isEqualTo(1);
    here.passDays(8);
    here.must("futago-backup make '' full");
    assertThat(here.state().made()).hasSize(2);
  }

  @Test
  void aClockThatIsBehindMakesNoBackupUntilItIsRight() throws Exception {
    clock.set(Duration.ofDays(-3650), INSERT);
    assertThat(here.cause("make ''")).isEqualTo("clock");

    clock.set(Duration.ZERO, INSERT);

    here.must("futago-backup due; futago-backup make ''");
    assertThat(BackupFindings.of(here.state(), Instant.now())).isEmpty();
  }

  /// Returns a real time after the row.
  private Instant insert() throws Exception {
    here.sql("postgres", INSERT);
    Instant time = Instant.now().plusMillis(100);
    here.must("sleep 0.2");
    return time;
  }

  private int rowsAt(Instant time, String occurrence) throws Exception {
    return Integer.parseInt(
        here.queryCopy(NodeClock.target(time, occurrence), "SELECT count(*) FROM t"));
  }
}
