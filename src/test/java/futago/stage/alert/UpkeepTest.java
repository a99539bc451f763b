package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.BackupFindings;
import futago.cluster.reading.AlertQuestion;
import futago.cluster.reading.BackupExample;
import futago.spec.ClusterSpec;
import futago.text.Texts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the nodes find that Pacemaker never tells, as `status` then says it.
@Tag("slow")
class UpkeepTest {
  private static final long NOW = BackupExample.NOW.getEpochSecond();
  private static final Texts TEXTS = Texts.in(Locale.ENGLISH);

  @TempDir private Path directory;
  private ClusterSpec spec;
  private AlertNode alice;

  @BeforeEach
  void aNodeWithTheDatabase() throws Exception {
    spec =
        AlertExample.spec(
            "\"backup\": {\"to\": \"/mnt/nas\"}, \"alerts\": [{\"watch\": \"192.168.138.201\"}]");
    Files.writeString(directory.resolve("now"), Long.toString(NOW));
    alice = new AlertNode(directory, "alice").install(spec);
    alice.write("mounted", "");
    alice.run("call", "touch", "round");
  }

  /// Of 1000 blocks.
  @ParameterizedTest
  @CsvSource({
    "500, 500, 500, ''",
    "840, 840, 840, ''",
    "900, 900, 900, is 90 % full",
    "290, 650, 700, is full within 7 days",
    "100, 700, 700, ''",
    "600, 610, 700, ''",
  })
  void aDiskThatFillsUp(int lastWeek, int yesterday, int used, String said) throws Exception {
    alice.write(
        "var/lib/futago-alert/used-data",
        "%d %d\n%d %d\n".formatted(NOW - 7 * 86_400, lastWeek, NOW - 86_400, yesterday));
    alice.define(
        "stat() { [[ $4 == */data ]] && echo 1000 %1$d %1$d || echo 1000 900 900; }"
            .formatted(1000 - used));
    assertThat(found("data")).hasSize(said.isEmpty() ? 0 : 1).allMatch(it -> it.contains(said));
  }

  @Test
  void aFullDataDiskAndDisksThatDiffer() throws Exception {
    alice.define("stat() { echo '100 * 4096'; }");
    alice.write("usr/local/sbin/futago-storage", "#!/bin/sh\necho 12\n");
    assertThat(alice.file("usr/local/sbin/futago-storage").toFile().setExecutable(true)).isTrue();
    assertThat(alice.run("call", "data_disk"))
        .contains("data\t45\t0\tstorage.full\t0 MiB", "differences\t30\t0\tstorage.differs\t12");
    assertThat(alice.run("call", "say", "storage.full.cure")).contains("futago make-room");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "trouble archive 1798164600 [28] No space left on device",
        "trouble list 1798164600 [101]: unable to connect to 'nas:22'",
        "trouble backup 1798164600 {0} & $(false) is nothing that a sign knows",
      })
  void backupsFailInTheWordsOfStatus(String trouble) throws Exception {
    backups("now 1\nwaiting 0\narchived 1798164588 4D\n" + trouble + "\nend");
    List<String> line = List.of(alice.run("call", "backups").strip().split("\t"));
    var judged = BackupFindings.of(BackupExample.state(trouble), BackupExample.NOW).getFirst();
    String time = "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d(:\\d\\d)?( [A-Z+][A-Z0-9:+-]+)?";
    assertThat(line.get(4).replaceAll(time, "T"))
        .isEqualTo(TEXTS.say(judged.what()).replaceAll(time, "T"));
    assertThat(line.get(5)).isEqualTo(TEXTS.say(judged.cure()));
  }

  @ParameterizedTest
  @CsvSource({"35, '', backup\t0", "37, '', backups.overdue", "1, 1798160000, backups.lagging"})
  void backupsAreOldOrSlow(int hours, String waitingSince, String said) throws Exception {
    backups(
        "now 1\nwaiting 1 %s\nbackup A 1 2 3 4\nbackup B 1 %d 3 4\nend"
            .formatted(waitingSince, NOW - hours * 3600L));
    assertThat(alice.run("call", "backups")).contains(said);
  }

  @Test
  void updatesAKeyACertificateAndAReboot() throws Exception {
    alice.define(
        """
        openssl() { echo notAfter=Jan  9 12:00:00 2027 GMT; }
        nice() { "$@"; }
        apt-get() {
          case $* in
          *update) echo 'W: The following signatures were invalid: EXPKEYSIG 7FCC7D46ACCC4CF8 PostgreSQL Debian Repository' ;;
          *) printf '%s\\n' 'Inst libssl3 [3.0.16-1~deb12u1] (3.0.17-1~deb12u3 Debian-Security:12/oldstable-security [amd64])' \\
            'Inst tzdata [2025a-0+deb12u1] (2025b-0+deb12u2 Debian:12.12/oldstable [all])' ;;
          esac
        }
        """);
    alice.write("run/reboot-required", "");
    assertThat(String.join("\n", found("system")))
        .contains(
            "ends on 2027-01-09 12:00 UTC",
            "The key 7FCC7D46ACCC4CF8",
            "updates wait on alice: 1.",
            "only after a reboot");
  }

  @Test
  void theOtherNodesClockItsSilenceAndAnotherCluster() throws Exception {
    alice.write("crm_mon.xml", "<node name=\"bob\" online=\"true\"/>");
    assertThat(found("others"))
        .singleElement()
        .asString()
        .contains("at 192.168.138.201:5432 does not answer alice");
    Files.createFile(directory.resolve("answers"));
    var bob = new AlertNode(directory, "bob");
    for (long ahead : List.of(0L, 20L, 300L)) {
      bob.write("attribute-futago-alert-clock", "host=\"bob\" value=\"" + (NOW + ahead) + "\"\n");
      assertThat(found("others"))
          .hasSize(ahead > 20 ? 1 : 0)
          .allMatch(it -> it.contains("minutes apart"));
    }
    Files.writeString(directory.resolve("now"), Long.toString(NOW + 1600));
    assertThat(found("others")).anyMatch(it -> it.startsWith("bob does not watch"));
  }

  @Test
  void aProgramThatDoesNotRunSaysSo() throws Exception {
    Files.delete(alice.file("run/futago-alert/round"));
    assertThat(found("repository")).singleElement().asString().startsWith("alice does not watch");
  }

  private void backups(String state) throws Exception {
    alice.write("state", state + "\n");
    alice.write("usr/local/sbin/futago-backup", "#!/bin/sh\ncat " + alice.file("state"));
    assertThat(alice.file("usr/local/sbin/futago-backup").toFile().setExecutable(true)).isTrue();
  }

  private List<String> found(String look) throws Exception {
    // As the service does, which has read the clock long ago.
    alice.run("call", "eval", "now=1; do_look " + look);
    return AlertQuestion.read(spec, Map.of("alice", alice.run("state"))).findings().stream()
        .map(finding -> TEXTS.say(finding.what()))
        .toList();
  }
}
