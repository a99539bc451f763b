package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the witness's program on files that are named like pgBackRest's. The repository has weekly
/// full backups, each with one WAL segment after it, and keeps 14 days.
@Tag("tools")
class VaultTest {
  @TempDir private Path home;

  @BeforeEach
  void aProtectedRepository() throws Exception {
    LocalVault.install(home, "pgha", 14, "daemon");
    sh(
        """
        mkdir nas; chmod -R a+rx .; mount -t tmpfs -o size=300m,nr_inodes=2000,uid=1 tmpfs nas
        week 1 31; week 2 24; week 3 17; week 4 10; week 5 3; lists first; check
        """);
  }

  @AfterEach
  void unmount() throws Exception {
    sh("umount -l nas");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm -rf archive backup",
        "mv backup elsewhere",
        "mv backup/pgha/5F backup/pgha/6F",
        "rm -rf archive; echo x >archive",
        "rm -rf backup/pgha/3F",
        "rm archive/pgha/17-1/0001/0005-abc.zst",
        "cd backup/pgha/5F/bundle; echo x >new; mv -f new \"a file\"",
        "cd backup/pgha/5F; rm -f backup.manifest; mkdir -p backup.manifest/x; chmod 0 .",
        "echo x >archive/pgha/17-1/0001/0004-def.zst",
        "mkdir archive/pgha/17-1/0001/0004-def.zst",
        "cd backup/pgha/3F; rm -f backup.manifest; mkdir -p a/closed/x; chmod 0 a/closed;"
            + " name=$(printf %0250d 0); for n in $(seq 20); do mkdir b; mv a b/$name; mv b a;"
            + " done; mv a backup.manifest",
        "find archive backup -writable -type f -exec truncate -s 0 {} +",
        "for file in backup/pgha/*.info*; do head -c 64 /dev/urandom >$file; done"
      })
  void damageIsReportedAndUndone(String damage) throws Exception {
    String before = sh("digest");

    sh("node '%s'; check".formatted(damage));

    assertThat(sh("digest")).isEqualTo(before);
    assertThat(sh("find nas/archive -name '*-def.zst'")).isEmpty();
    assertThat(status()).contains("attempt ");
    sh("rm nas/kept/pgha/attempt; week 6 0; check");
    assertThat(status()).doesNotContain("attempt ");
  }

  @Test
  void theAccountCanChangeNeitherTheFilesNorTheVault() throws Exception {
    assertThat(sh("node 'find . -type f -writable | sort'").lines())
        .allMatch(file -> file.matches(".*\\.info(\\.copy)?"))
        .hasSize(4);
    assertThat(sh("node 'find kept -writable; ! mv kept gone 2>/dev/null'")).isEmpty();
    assertThat(sh("find nas/backup/pgha/5F -type f -printf '%n\\n' | uniq")).isEqualTo("2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node 'rm -rf backup/pgha/[12]F archive/pgha/17-1/0001/000[12]-*'; lists second",
        "node 'mkdir backup/pgha/6F; echo x >backup/pgha/6F/part'; check; node 'rm -r"
            + " backup/pgha/6F'",
        "node 'echo x >archive/pgha/17-1/0001/0006-abc.zst.tmp'; check; node 'rm"
            + " archive/*/*/*/*.tmp'",
        "node 'echo x >archive/pgha/17-1/0001/0005.partial-def.zst'",
        "node 'rm backup/pgha/backup.info'",
        "node 'cd archive/pgha; mkdir 18-2 17-3; echo x | tee 18-2/0006-a >17-3/0006-b'; check;"
            + " node 'rm -rf archive/pgha/18-2'",
        "cd nas; cp -a backup copy; rm -r backup; mv copy backup; cd ..",
        "chown -hR daemon: nas"
      })
  void harmlessChangesAreNoAttempt(String change) throws Exception {
    String after = sh(change + "; digest");

    sh("check");

    assertThat(status()).doesNotContain("attempt ");
    assertThat(sh("digest")).isEqualTo(after);
    assertThat(sh("find nas/kept ! -user root; find nas/backup/pgha/5F -type f -links 1"))
        .isEmpty();
  }

  @Test
  void walThatExpiresAfterAnUpgradeComesBackWithoutHidingTheNewBackup() throws Exception {
    sh("node 'cd archive/pgha; mkdir 18-2; echo x >18-2/0006-a'; check; lists upgraded");
    String before = sh("digest");

    sh("node 'rm archive/pgha/18-2/0006-a'; check");

    assertThat(status()).doesNotContain("attempt ");
    assertThat(sh("digest")).isEqualTo(before);
  }

  @Test
  void aHistoryFileThatIsArchivedAgainKeepsItsFirstVersion() throws Exception {
    String archive = "node 'cd archive/pgha/17-1; echo %s >new; mv -f new 00000002.history'; check";

    sh(archive.formatted("first"));
    sh(archive.formatted("second"));

    assertThat(status()).doesNotContain("attempt ");
    assertThat(sh("cat nas/archive/pgha/17-1/*.history")).isEqualTo("first");
  }

  @Test
  void expiryFreesAFullDisk() throws Exception {
    sh(
        """
        lists second; node 'rm -rf backup/pgha/1F; cat /dev/zero >filler 2>/dev/null || :'
        check 2>/dev/null || :; check
        """);

    assertThat(sh("find nas/kept -name 1F")).isEmpty();
    assertThat(status()).contains("tight").doesNotContain("attempt ");
  }

  /// Backup 3 reaches back 14 days, and the WAL that makes it consistent precedes it.
  @Test
  void onlyWhatTheRetentionNoLongerNeedsIsReleased() throws Exception {
    sh("node 'rm -rf backup/pgha/[12]F archive/pgha/17-1/0001/000[12]-*'; check");

    assertThat(sh("find nas/kept -name '?F' -printf '%f\\n' -o -name '*.zst' -printf '%f\\n'"))
        .doesNotContain("1F", "2F", "0001-abc")
        .contains("3F", "0002-abc");
  }

  @ParameterizedTest
  @ValueSource(ints = {3650, -3650})
  void aWrongClockNeitherLiftsTheProtectionNorKeepsFilesForever(int days) throws Exception {
    sh("echo 'read_clock() { now=$(date -d \"${ERROR:-0} days\" +%s); }' >>vault/common.sh");
    String before = sh("week 6 0; lists second; ERROR=%d check; digest".formatted(days));

    sh("node 'rm -rf backup/pgha/[3-6]F'; ERROR=%d check".formatted(days));
    assertThat(sh("digest")).isEqualTo(before);

    sh("check; week 7 0; lists third; check; week 8 0; check");
    sh(LocalVault.passDays("nas/kept/pgha/ages", 15) + "node 'rm -rf backup/pgha/[1-7]F'; check");
    assertThat(sh("find nas/kept -name '?F' -printf '%f\\n'")).isEqualTo("8F");
    assertThat(sh("ls nas/kept/pgha/lists").lines()).hasSize(2);
  }

  @Test
  void whatTheNodesExpireAfterTheWitnessWasOffIsKeptWithoutAnAlarm() throws Exception {
    sh("sed -i '2,$s/ .*/ 0/' nas/kept/pgha/ages; node 'rm -rf backup/pgha/1F'; check");

    assertThat(status()).doesNotContain("attempt ");
    assertThat(sh("find nas/kept -name 1F")).isNotEmpty();
  }

  @Test
  void aBackdatedBackupReleasesNothing() throws Exception {
    sh("week 6 15; check; node 'rm -rf backup/pgha/3F'; check");

    assertThat(sh("cat nas/backup/pgha/3F/bundle/*")).isEqualTo("rows 3");
  }

  @Test
  void aLinkLeadsRootNowhere() throws Exception {
    sh(
        """
        mkdir -m 700 nas/private; echo secret >nas/private/key; mkdir outside
        node 'ln -s ../../../../private/key archive/pgha/17-1/0001/0007-abc.zst
          rm -rf backup/pgha/5F; ln -s ../../../outside backup/pgha/5F'
        check
        """);

    assertThat(sh("ls outside; grep -rl secret nas/kept || :")).isEmpty();
    assertThat(sh("cat nas/backup/pgha/5F/backup.manifest")).isEqualTo("manifest");
  }

  @Test
  void forgeriesAreSetAsideByNamingAnEarlierTime() throws Exception {
    String before = sh("digest");
    String time = sh("sleep 1; date +@%s; sleep 3; check");
    sh("lists forged; week 9 20; check; node 'rm archive/pgha/17-1/0001/0002-*'; check");
    assertThat(sh("! %s rewind '-1 day' 2>&1".formatted(LocalVault.PROGRAM)))
        .contains("Name a later one");

    sh("%s rewind %s; check".formatted(LocalVault.PROGRAM, time));

    assertThat(sh("digest")).isEqualTo(before);
    assertThat(status()).doesNotContain("attempt ");
    assertThat(sh("cat nas/kept/*.set-aside.*/repository/backup/9F/bundle/*")).isEqualTo("rows 9");
  }

  @Test
  void neitherARenameNorATimeThatIsTooEarlyKeepsAFileFromALaterRewind() throws Exception {
    String early = sh("sleep 1; date +@%s; sleep 3; check; week 6 0; check");
    String before = sh("digest");
    String time = sh("sleep 1; date +@%s; sleep 3; check");
    sh("node 'mv backup/pgha/5F backup/pgha/7F; mv archive/pgha/17-1 archive/pgha/17-2'; check");
    assertThat(sh("! %s rewind '1 hour' 2>&1".formatted(LocalVault.PROGRAM))).contains("future");
    sh("%s rewind %s".formatted(LocalVault.PROGRAM, early));
    assertThat(sh("digest")).doesNotContain("6F");

    sh("%s rewind %s".formatted(LocalVault.PROGRAM, time));

    assertThat(sh("digest")).isEqualTo(before);
  }

  @Test
  void whatCannotBePutBackOnAFullDiskIsPutBackLater() throws Exception {
    String before = sh("node 'rm -rf backup/pgha/[12]F'; check; digest");
    sh(
        """
        node 'rm -rf backup; mkdir junk; n=0; while touch junk/$((n += 1)); do :; done 2>/dev/null'
        ! check 2>/dev/null; rm -r nas/junk; check
        """);

    assertThat(sh("digest")).isEqualTo(before);
    assertThat(status()).contains("attempt ");
  }

  @Test
  void theDiskIsReportedWeeksAheadButNotAfterOneImport() throws Exception {
    String history =
        "printf '%%s %%s\\n' $(date -d '-15 days' +%%s) $((%d << 20)) $(date -d '-8 days' +%%s)"
            + " $((%d << 20)) >nas/kept/pgha/free-space; check";

    sh(history.formatted(900, 900));
    assertThat(status()).doesNotContain("tight");

    sh(history.formatted(340, 320));
    assertThat(status()).contains("tight");

    sh("rm nas/kept/pgha/free-space; fallocate -l 297m nas/filler; check");
    assertThat(status()).contains("tight");
  }

  @Test
  void afterItsRetirementTheBackupsCanBeDeletedOrProtectedAgain() throws Exception {
    String before = sh("digest");
    sh("node 'rm -rf backup'; %s retire".formatted(LocalVault.PROGRAM));
    assertThat(sh("digest")).isEqualTo(before);

    sh("node 'rm -rf backup/pgha/3F'; check; node 'rm -rf backup/pgha/5F'; check");

    assertThat(sh("ls nas/backup/pgha")).contains("5F").doesNotContain("3F");
  }

  private String status() throws Exception {
    return sh("cat nas/kept/pgha/status");
  }

  private String sh(String script) throws Exception {
    return LocalVault.run(home, LocalVault.FUNCTIONS, script);
  }
}
