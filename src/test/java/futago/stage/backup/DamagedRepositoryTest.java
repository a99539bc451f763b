package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.BackupFindings;
import futago.cluster.model.Backups;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Missing and damaged files are found by the inspection or by a restore, and a backup follows.
@Tag("backups")
class DamagedRepositoryTest {
  /// Changes bytes, but neither the size nor the time of `$file`.
  private static final String ROT =
      "touch -r $file time; printf damaged | dd bs=1 seek=100 conv=notrunc of=$file;"
          + " touch -r time $file";

  private LocalDatabase here;
  private String segment;
  private Instant target;

  @BeforeEach
  void aRepositoryThatWasRead(@TempDir Path home) throws Exception {
    here = new LocalDatabase(home, "700m");
    here.sql("postgres", "CREATE TABLE t AS SELECT generate_series(1, 100000) n");
    here.must("futago-backup make ''; sleep 1; futago-backup flush");
    segment = here.must("ls nas/archive/pgha/*/*/*.zst | tail -n 1");
    target = Instant.now();
    here.must("futago-backup flush");
    here.readRepository();
  }

  @AfterEach
  void stop() throws Exception {
    here.end();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rm $file", ROT})
  void aRestoreThatMeetsAHoleRecordsIt(String fault) throws Exception {
    here.must("file=%s; %s".formatted(segment, fault));

    assertThat(here.cause("prepare last " + NodeClock.target(target, ""))).isIn("gap", "damaged");
    here.must("futago-backup inspect");

    assertThat(here.state().baseBackupFor(target)).isEmpty();
    assertClosedByABackup();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm bundle/1",
        "truncate -s -16 bundle/1",
        "rm pg_data/base/5/*",
        "printf damaged | dd bs=1 seek=100 conv=notrunc of=$(ls pg_data/base/5/*)",
        "printf damaged | dd bs=1 seek=9000 conv=notrunc of=backup.manifest",
        "rm -r $PWD"
      })
  void aChangedBackupIsFoundByTheNextInspection(String fault) throws Exception {
    here.must("sleep 1; cd nas/backup/pgha/*F; " + fault);

    here.readRepository();

    assertThat(here.state().damaged()).hasSize(1);
    assertThat(here.state().recoveryRanges()).isEmpty();
    assertClosedByABackup();
    assertThat(here.state().made().getLast().full()).isTrue();
  }

  @Test
  void silentDamageIsFoundWithinAMonthAndEndsWithItsRepair() throws Exception {
    here.must(
        "cp -a nas good; for file in %s $(ls nas/backup/pgha/*F/bundle/1); do %s; done"
            .formatted(segment, ROT));
    here.readRepository();
    assertThat(here.state().damaged()).isEmpty();

    passReadingDays(22);
    assertThat(here.state().damaged()).hasSize(1);
    assertThat(here.state().gaps()).hasSize(1);

    here.must("cp -a good/. nas");
    passReadingDays(2);
    assertThat(BackupFindings.of(here.state(), Instant.now())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "find nas -type f -exec touch -d tomorrow {} +",
        "find nas -type f -name '*.zst' -o -name 1 -type f | xargs chmod 0; echo"
            + " >disk/futago-backup/read",
        "mount -t tmpfs -o size=4k,uid=postgres tmpfs var/lib/futago-backup; rm"
            + " disk/futago-backup/read"
      })
  void neitherNewTimesNorAFailedReadingIsDamage(String change) throws Exception {
    here.must(change);

    here.readRepository();

    assertThat(here.state().damaged()).isEmpty();
    assertThat(here.state().gaps()).isEmpty();
  }

  /// A new data directory gets its own archive, as after a major upgrade.
  @ParameterizedTest
  @ValueSource(strings = {"rm $file", ROT})
  void walFromBeforeAnUpgradeIsReadToo(String fault) throws Exception {
    here.must(
        """
        futago-backup flush; $as pg_ctl stop; mv $PGDATA disk/old; install -d -o postgres $PGDATA; $as initdb -k -N -E UTF8 --locale=C
        cp -p disk/old/*.conf $PGDATA; $as pg_ctl start -l socket/log
        futago-backup follow_upgrade; sleep 1; futago-backup make full
        """);
    passReadingDays(22);
    passReadingDays(0);
    assertThat(here.state().gaps()).extracting(Backups.Gap::cause).containsOnly("upgraded");

    here.must("file=%s; %s".formatted(segment, fault));
    passReadingDays(22);

    assertThat(here.state().gaps()).extracting(Backups.Gap::cause).contains("missed");
    assertThat(here.run("futago-backup due").status()).isOne();
  }

  private void passReadingDays(int days) throws Exception {
    here.must(
        "cd disk/futago-backup; lines=$(awk '{ $3 -= %d * 86400; print }' read); echo \"$lines\" >read"
            .formatted(days));
    here.readRepository();
  }

  private void assertClosedByABackup() throws Exception {
    assertThat(BackupFindings.of(here.state(), Instant.now())).isNotEmpty();
    here.must("futago-backup due; sleep 1; futago-backup make ''; ! futago-backup due");
    assertThat(BackupFindings.of(here.state(), Instant.now())).isEmpty();
  }
}
