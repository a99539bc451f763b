package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.BackupFindings;
import futago.cluster.model.Alerts;
import futago.cluster.model.Finding;
import futago.cluster.reading.AlertStatusQuery;
import futago.cluster.reading.BackupExample;
import futago.spec.ClusterSpec;
import futago.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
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

/// Tests the nodes' checks for problems that Pacemaker does not detect, and how `status` reports
/// them.
@Tag("slow")
class ChecksTest {
  private static final long NOW = BackupExample.NOW.getEpochSecond();
  private static final int DAY = 86_400;
  private static final Texts TEXTS = Texts.in(Locale.ENGLISH);

  @TempDir private Path directory;
  private ClusterSpec spec;
  private AlertNode alice;

  @BeforeEach
  void activeNode() throws Exception {
    spec =
        AlertExample.spec(
            "\"backup\": {\"to\": \"/mnt/nas\"}, \"alerts\": [{\"watch\": \"192.168.138.201\"}]");
    setTime(NOW);
    alice = new AlertNode(directory, "alice").install(spec);
    alice.flag("mounted", true);
  }

  /// The arguments are used blocks out of 1000.
  @ParameterizedTest
  @CsvSource({
    "500, 500, 500, ''",
    "840, 840, 840, ''",
    "900, 900, 900, is 90 % full",
    "290, 650, 700, days until it is full: 7.",
    "100, 700, 700, ''",
    "600, 610, 700, ''"
  })
  void aDiskThatFillsUp(int lastWeek, int yesterday, int used, String said) throws Exception {
    alice.write(
        "var/lib/futago-alert/used-data",
        "%d %d\n%d %d\n".formatted(NOW - 7 * DAY, lastWeek, NOW - DAY, yesterday));
    alice.define(
        "stat() { [[ $4 == */data ]] && echo 1000 %1$d %1$d || echo 1000 900 900; }"
            .formatted(1000 - used));

    assertThat(found("data")).hasSize(said.isEmpty() ? 0 : 1).allMatch(text -> text.contains(said));
  }

  @Test
  void aNearlyFullDiskIsUrgentForStatusToo() throws Exception {
    alice.define("stat() { echo 1000 40 40; }");
    assertThat(state("data").urgent()).isTrue();
  }

  @Test
  void aFullDataDiskAndDisksThatDiffer() throws Exception {
    alice.define("stat() { echo '100 * 4096'; }");
    program("futago-storage", "echo 12");

    assertThat(alice.run("check_data_disk"))
        .contains(
            "disk:full\t40\t0\tstorage.full\t0 MiB",
            "disk:differences\t30\t0\tstorage.differs\t12");
    assertThat(alice.run("say storage.full.cure")).contains("Free up space");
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

    List<String> line =
        List.of(
            alice
                .run("check_backups | grep ^backup:repository")
                .lines()
                .findFirst()
                .orElseThrow()
                .split("\t"));

    Finding judged = BackupFindings.of(BackupExample.state(trouble), BackupExample.NOW).getFirst();
    String time = "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d(:\\d\\d)?( [A-Z+][A-Z0-9:+-]*[A-Z0-9])?";
    assertThat(line.get(4).replaceAll(time, "T"))
        .isEqualTo(TEXTS.format(judged.what()).replaceAll(time, "T"));
    assertThat(line.get(5)).isEqualTo(Texts.forWindow(Locale.ENGLISH).format(judged.remedy()));
  }

  @ParameterizedTest
  @CsvSource({
    "'offsite-copied 1;offsite-error [no-disk] A', backup:offsite\t0",
    "'offsite-error [no-disk] A;offsite-overdue 1', backups.offsite.no-disk\tA",
    "'offsite-error [login];offsite-overdue 1', backups.offsite.overdue",
    "offsite-unrotated 1, backups.offsite.unrotated"
  })
  void theOffsiteCopyIsReportedOnlyOnceItIsOverdue(String lines, String report) throws Exception {
    backups("now 1\n" + lines.replace(';', '\n') + "\nend");

    assertThat(alice.run("check_backups")).contains(report);
  }

  @ParameterizedTest
  @CsvSource({
    "35, '', backup:repository\t0",
    "37, '', backups.overdue",
    "1, 1798160000, backups.lagging"
  })
  void backupsAreOldOrSlow(int hours, String waitingSince, String said) throws Exception {
    backups(
        "now 1\nwaiting 1 %s\nbackup A 1 2 3 4\nbackup B 1 %d 3 4\nend"
            .formatted(waitingSince, NOW - hours * 3600L));
    assertThat(alice.run("check_backups")).contains(said);
  }

  @Test
  void updatesAndAFailingMirrorCountAfterAWeek() throws Exception {
    alice.define(
        """
        kernel_is_outdated() { false; }
        apt-get() {
          [[ $* != *Error-Mode=any*update ]] || return 100
          printf '%s\\n' 'Inst libssl3 [3.0.16] (3.0.17 Debian-Security:12/oldstable-security [amd64])' \\
            'Inst postgresql-17 [17.5] (17.6 PostgreSQL for Debian/Ubuntu repository:bookworm-pgdg [amd64])' \\
            'Inst tzdata [2025a] (2025b Debian:12.12/oldstable [all])'
        }
        """);
    assertThat(found("system")).isEmpty();
    setTime(NOW + 7 * DAY);
    assertThat(String.join("\n", found("system")))
        .contains(
            "pending on alice: libssl3 postgresql-17.", "unable to refresh its package lists");
  }

  @Test
  void dnfListsSecurityAndPostgresqlUpdates() throws Exception {
    alice.define(
        """
        uses_apt() { false; }
        dnf() {
          if [[ $* == *--security ]]; then echo 'openssl.x86_64  1:3.2.2-6.el9  baseos'; else echo 'postgresql16-server.x86_64  16.9-1PGDG  pgdg16'; fi
          return 100
        }
        """);
    assertThat(alice.run("list_important_updates").lines())
        .containsExactly("openssl", "postgresql16-server");
  }

  /// Enterprise Linux has grubby, which reports the default kernel.
  @ParameterizedTest
  @CsvSource({
    "4.18.0-553.el8_10, 4.18.0-553.16.1.el8_10, true, true",
    "4.18.0-553.16.1.el8_10, 4.18.0-553.16.1.el8_10, true, false",
    "6.1.0-9-amd64, 6.1.0-10-amd64, false, true",
    "6.1.0-9-amd64, 6.1.0-10-cloud-amd64, false, false",
    "6.12.9+deb13-amd64, 6.12.41+deb13.1-amd64, false, true"
  })
  void aRebootIsDueIfAnotherKernelWouldBoot(
      String running, String other, boolean grubby, boolean due) throws Exception {
    for (String kernel : List.of(running, other, "4.18.0-553.el8_10", "5.15.0-300.el8uek")) {
      alice.write("boot/vmlinuz-" + kernel, "");
    }
    alice.define(
        "uname() { echo %s; }\n".formatted(running)
            + (grubby ? "grubby() { echo /boot/vmlinuz-%s; }".formatted(other) : ""));
    assertThat(alice.call("", "kernel_is_outdated").status()).isEqualTo(due ? 0 : 1);
  }

  @Test
  void anExpiringCertificateAndARequestedReboot() throws Exception {
    alice.define("setpriv() { echo notAfter=Jan  9 12:00:00 2027 GMT; }\napt-get() { :; }");
    alice.write("run/reboot-required", "");
    assertThat(String.join("\n", found("system")))
        .contains("2027-01-09 12:00:00 UTC", "only after a reboot");
  }

  @Test
  void theEndOfSupportIsReportedHalfAYearAheadAndLeavesTheStatusAlone() throws Exception {
    alice.define("apt-get() { :; }\nsystem_name() { echo Debian 13; }");
    setTime(Instant.parse("2029-12-01T00:00:00Z").getEpochSecond());
    assertThat(alice.run("note_start; run_check system; cat system.found"))
        .doesNotContain("Debian 13");

    setTime(Instant.parse("2030-01-15T00:00:00Z").getEpochSecond());
    assertThat(found("system")).isEmpty();
    assertThat(alice.run("cat system.found")).contains("Debian 13\talice\t2030-06-30");
  }

  @Test
  void thePeersClockItsSilenceAndAnotherCluster() throws Exception {
    alice.write("run/futago-alert/membership", "member alice true\n");
    assertThat(found("others"))
        .singleElement()
        .asString()
        .contains("alice cannot reach the other cluster's database at 192.168.138.201:5432");

    alice.flag("../port-open", true);
    var bob = new AlertNode(directory, "bob");
    for (long ahead : List.of(0L, 20L, 300L)) {
      bob.write("attribute-futago-alert-clock", "host=\"bob\" value=\"" + (NOW + ahead) + "\"\n");
      assertThat(found("others"))
          .hasSize(ahead > 20 ? 1 : 0)
          .allMatch(text -> text.contains("differ by about"));
    }
    setTime(NOW + 1600);
    assertThat(found("others"))
        .anyMatch(text -> text.startsWith("futago-alert is not running on bob"));
  }

  @Test
  void aTimeThatABusyNodeReadsLateIsNoWrongClock() throws Exception {
    alice.write("run/futago-alert/membership", "member alice true\n");
    alice.flag("../port-open", true);
    var bob = new AlertNode(directory, "bob");

    for (long written : List.of(NOW, NOW + 600, NOW + 1200)) {
      bob.write("attribute-futago-alert-clock", "host=\"bob\" value=\"" + written + "\"\n");
      setTime(written + 240);
      assertThat(found("others")).isEmpty();
    }
  }

  @Test
  void aQueryThatTimesOutIsNoSignOfLife() throws Exception {
    alice.write("run/futago-alert/membership", "member alice true\n");
    new AlertNode(directory, "bob")
        .write("attribute-futago-alert-clock", "host=\"bob\" value=\"" + NOW + "\"\n");
    alice.run("check_peer_clock");
    setTime(NOW + 1000);
    alice.run("query_attribute() { return 137; }; check_peer_clock");
    setTime(NOW + 2000);

    assertThat(alice.run("check_peer_clock")).contains("alerts.silent\tbob");
  }

  @ParameterizedTest
  @CsvSource({"2, true, true", "4, true, false", "2, false, false"})
  void onlyAGrowthThatCouldProceedHasStalled(int laterGib, boolean isMirroring, boolean isStalled)
      throws Exception {
    String check =
        "is_growing() { :; }; total_bytes() { echo $((%d << 30)); }; is_mirroring() { %s; };"
            + " check_growth";
    assertThat(alice.run(check.formatted(2, true))).doesNotContain("stalled");
    setTime(NOW + 3700);

    String found = alice.run(check.formatted(laterGib, isMirroring));

    assertThat(found.contains("storage.growth-stalled\t2")).as(found).isEqualTo(isStalled);
  }

  @Test
  void aProgramThatIsNotRunningSaysSo() throws Exception {
    assertThat(alice.run("print_state")).contains("alerts.silent\talice");
  }

  @Test
  void temporaryFilesGoToMemory() throws Exception {
    assertThat(alice.run("printenv TMPDIR").strip()).endsWith("/run/futago-alert");
  }

  private void setTime(long seconds) throws IOException {
    Files.writeString(directory.resolve("now"), Long.toString(seconds));
  }

  private void backups(String state) throws Exception {
    alice.write("state", state + "\n");
    program("futago-backup", "cat " + alice.file("state"));
  }

  private void program(String name, String command) throws IOException {
    alice.write("usr/local/sbin/" + name, "#!/bin/sh\n" + command + "\n");
    assertThat(alice.file("usr/local/sbin/" + name).toFile().setExecutable(true)).isTrue();
  }

  private Alerts state(String check) throws Exception {
    return AlertStatusQuery.read(
        spec, Map.of("alice", alice.run("note_start; run_check " + check + "; print_state")));
  }

  private List<String> found(String check) throws Exception {
    return state(check).findings().stream().map(finding -> TEXTS.format(finding.what())).toList();
  }
}
