package futago.stage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Secret;
import futago.command.Template;
import futago.spec.OffsiteLocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the off-site copy with rclone and rotated disks, on files that are named like
/// pgBackRest's. The repository has five weekly full backups, and keeps 14 days.
@Tag("disks")
class OffsiteTest {
  /// `plug N` connects a disk. `look` runs a script on it. `burn` leaves a blank witness.
  static final String FUNCTIONS =
      LocalVault.FUNCTIONS
          + """
          offsite() { offsite/futago-offsite.sh "$@"; }
          recover() { echo | unshare --mount bash -c "$(cat recovery.sh)" futago "$@"; }
          fetch() { recover "${3:-fetch}" "$1" pgha "$PWD/nas/kept/pgha" "$PWD/vault/futago-vault.sh" "${2:-99999999999}"; }
          unplug() { for disk in disk?; do losetup -nO NAME -j "$disk" | xargs -r losetup -d; done; }
          plug() { unplug; losetup -f "disk$1"; }
          look() { unshare --mount sh -ec "mount $(losetup -nO NAME -j disk1) mnt; cd mnt; $1"; }
          burn() { rm -rf nas/* state; }
          """;

  private final String label = "T" + UUID.randomUUID().toString().substring(0, 8);

  @TempDir private Path home;

  @BeforeEach
  void aRepositoryAndADisk() throws Exception {
    LocalVault.install(home, "pgha", 14, "daemon");
    install(home, "disk:" + label);
    sh(
        """
        mkdir nas mnt; chmod -R a+rx .; mount -t tmpfs -o size=400m,uid=1 tmpfs nas
        for disk in disk1 disk2; do truncate -s 16m $disk; mkfs.ext4 -q -m 0 -L %s $disk; done
        week 1 31; week 2 24; week 3 17; week 4 10; week 5 3; lists first; check
        plug 1; echo | offsite login key1
        """
            .formatted(label));
  }

  static void install(Path home, String location) throws Exception {
    var values =
        new HashMap<>(OffsiteProgram.location(OffsiteLocation.parse(location).orElseThrow()));
    values.putAll(
        Map.of(
            "cluster",
            "pgha",
            "keepDays",
            14,
            "stamp",
            location.replaceAll("\\W", ""),
            "vault",
            home + "/nas/kept/pgha",
            "vaultProgram",
            home + "/vault/" + Vault.MAIN,
            "state",
            home + "/state",
            "work",
            home + "/offsite/work"));
    Path directory = Files.createDirectories(home.resolve("offsite"));
    for (String part : OffsiteProgram.PARTS) {
      Files.writeString(directory.resolve(part), Template.render("offsite/" + part, values));
    }
    Files.writeString(
        home.resolve("recovery.sh"),
        OffsiteRecovery.script(OffsiteLocation.parse(location).orElseThrow()));
  }

  @AfterEach
  void unmount() throws Exception {
    sh("unplug; umount -l nas");
  }

  @Test
  void aBlankWitnessGetsTheRepositoryBackAndProtectsIt() throws Exception {
    String before = sh("offsite copy; digest");
    assertThat(sh("cat /proc/mounts")).doesNotContain(home + "/offsite");

    assertThat(sh("burn; fetch key1")).startsWith("result: fetched");

    assertThat(sh("digest")).isEqualTo(before);
    assertThat(sh("ls nas/kept; cat nas/kept/pgha/status")).doesNotContain("fetched", "attempt");
    assertThat(sh("node 'rm -rf archive backup'; check 2>/dev/null; digest")).isEqualTo(before);
  }

  @Test
  void whatANodeDeletesStaysInTheCopyUntilTheRetentionEnds() throws Exception {
    sh("offsite copy; node 'rm -rf backup/pgha/[12]F'; check; node 'rm -rf backup/pgha/[345]F'");

    sh("offsite copy");

    assertThat(sh("look \"find . -name '?F' -printf '%f '\"").split(" "))
        .containsExactlyInAnyOrder("3F", "4F", "5F");
  }

  @Test
  void aReinstalledWitnessLeavesTheEarlierCopyAlone() throws Exception {
    String old = sh("offsite copy; digest");
    String then = sh("date -d '-1 hour' +%s");

    String recent =
        sh(
            "burn; sleep 1; week 9 0; lists second; check; echo | offsite login key1; offsite"
                + " copy; digest");

    assertThat(sh("burn; fetch key1 >/dev/null; digest")).isEqualTo(recent);
    assertThat(sh("burn; fetch key1 %s >/dev/null; digest".formatted(then))).isEqualTo(old);
  }

  @Test
  void aWrongKeyOrAMissingDiskFetchesNothingAndSaysWhy() throws Exception {
    assertThat(sh("mv nas/backup nas/b; ! fetch key1 2>&1")).contains("[no-copy]");
    sh("mv nas/b nas/backup; offsite copy; burn");

    assertThat(sh("! fetch key2 2>&1")).contains("[wrong-key]");
    assertThat(sh("losetup -f disk2; ! fetch key1 2>&1")).contains("[several-disks]");
    assertThat(sh("unplug; ! fetch key1 0 refetch 2>&1")).contains("[no-disk] " + label);
    assertThat(sh("plug 1; fetch key2 0 refetch")).startsWith("result: not-fetched\t[wrong-key]");
    assertThat(sh("ls nas")).doesNotContain("backup");
  }

  @Test
  void anAbsentDiskIsReportedAndTheNextOneGetsEverything() throws Exception {
    String copied = sh("offsite copy; grep copied nas/kept/pgha/offsite");

    sh("unplug; week 6 0; ! offsite copy 2>/dev/null");

    assertThat(status()).contains(copied, "error [no-disk]").doesNotContain("rotate");
    String all = sh("plug 2; offsite copy; digest");
    assertThat(status()).contains("rotate").doesNotContain("error");
    assertThat(sh("burn; fetch key1 >/dev/null; digest")).isEqualTo(all);
  }

  @Test
  void aFullDiskKeepsItsLastCompleteCopy() throws Exception {
    String before = sh("offsite copy; digest");

    sh(
        "week 6 0; node 'head -c 20m /dev/urandom >backup/pgha/6F/large'; ! offsite copy"
            + " 2>/dev/null");

    assertThat(status()).contains("error [full]");
    assertThat(sh("burn; fetch key1 >/dev/null; digest")).isEqualTo(before);
  }

  @Test
  void expiryMakesRoomOnAFullDiskButSparesTheLastBackup() throws Exception {
    sh(
        """
        large() { node "head -c $2m /dev/urandom >backup/pgha/$1F/large"; }
        burn; week 1 31; large 1 8; week 2 24; lists first; check; echo | offsite login key1; offsite copy
        week 3 0; offsite copy; node 'rm -rf backup/pgha/1F'; large 3 8; offsite copy
        """);

    assertThat(sh("look 'find . -name large'")).contains("3F").doesNotContain("1F");
  }

  @Test
  void aDiskThatWasAwayForLongKeepsOneBackupIfTheNewOnesDoNotFit() throws Exception {
    sh(
        """
        burn; week 1 45; week 2 38; lists first; check; echo | offsite login key1; offsite copy
        rm -r nas/kept/pgha/generations/* nas/{archive,backup}/pgha/[0-9]*
        week 3 0; node 'head -c 20m /dev/urandom >backup/pgha/3F/large'; ! offsite copy 2>/dev/null
        """);

    assertThat(sh("burn; fetch key1 >/dev/null; cat nas/backup/pgha/2F/bundle/*"))
        .isEqualTo("rows 2");
  }

  @Test
  void aNodeCannotSpoilTheCopyByANameThatExfatConfusesOrRejects() throws Exception {
    sh("offsite copy; sleep 1; node 'cd backup/pgha/5F; echo junk | tee BACKUP.MANIFEST >a:b'");

    sh("offsite copy");

    assertThat(sh("look 'ls futago-pgha/*/generations/*/backup/pgha/5F'"))
        .doesNotContain("MANIFEST", ":b");
    assertThat(sh("burn; fetch key1 >/dev/null; cat nas/backup/pgha/5F/a:b")).isEqualTo("junk");
  }

  @Test
  void aDamagedIndexOrALostFileDoesNotStopTheRecovery() throws Exception {
    sh("offsite copy; look 'cd futago-pgha/*; rm -r generations/*/backup/pgha/1F'; burn");
    assertThat(sh("fetch key1")).contains("result: missing\t2");

    sh("look 'truncate -s 9 futago-pgha/*/contents.*'; burn");

    assertThat(sh("fetch key1 >/dev/null; cat nas/backup/pgha/5F/bundle/*")).isEqualTo("rows 5");
  }

  @Test
  void aFileThatAnInterruptedCopyHasSpoiledIsCopiedAgain() throws Exception {
    String before = sh("offsite copy; digest");
    sh("look 'for file in $(find . -name \"*.zst\"); do echo bad >$file; done'");

    sh("for record in state/compared-*; do echo 0 >$record; done; offsite copy");

    assertThat(sh("burn; fetch key1 >/dev/null; digest")).isEqualTo(before);
  }

  @Test
  void aDrillDownloadsOnlyWhatTheLastBackupNeeds() throws Exception {
    sh("offsite drill");

    assertThat(
            sh("node 'cd kept/pgha.drill/repository; find . -type f -readable -printf \"%f\\n\"'")
                .lines())
        .containsExactlyInAnyOrder(
            "a file",
            "backup.manifest",
            "0004-abc.zst",
            "0005-abc.zst",
            "archive.info",
            "backup.info");
    assertThat(sh("offsite end-drill; ls nas/kept")).isEqualTo("pgha");
  }

  @Test
  void theStoredSpecIsReadFromTheCopyOrFromARepository() throws Exception {
    sh(
        """
        echo '{"name":"pgha"}' | openssl enc -aes-256-cbc -md sha1 -pass pass:KEY 2>/dev/null |
          node 'tee good >backup/pgha/cluster.json'
        check; node "printf 'Salted__%-24s' junk >backup/pgha/cluster.json"; offsite copy
        node 'cp good backup/pgha/cluster.json'
        """);

    String fromCopy = sh("recover configurations key1");
    String otherKey = sh("recover configurations key2");
    install(home, home + "/nas");
    String fromRepository = sh("recover configurations key1");

    assertThat(StoredSpec.find(fromCopy, Secret.of("KEY")))
        .singleElement()
        .matches(
            found -> found.json().equals("{\"name\":\"pgha\"}\n") && found.reach().isPresent());
    assertThat(StoredSpec.find(fromRepository, Secret.of("KEY"))).hasSize(1);
    assertThat(StoredSpec.find(fromRepository, Secret.of("OTHER"))).isEmpty();
    assertThat(StoredSpec.showsBackups(otherKey)).isTrue();
  }

  private String status() throws Exception {
    return sh("cat nas/kept/pgha/offsite");
  }

  private String sh(String script) throws Exception {
    return LocalVault.run(home, FUNCTIONS, script);
  }
}
