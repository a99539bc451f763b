package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// File system freezes on a [FaultLab], as a backup's guest agent causes them.
@Tag("faults")
class FreezeLabTest {
  private static final Duration DEADLINE = Duration.ofMinutes(5);
  private static final String FREEZE_DATA = "fsfreeze --freeze /mnt/pgsql-data";
  private static final String START_TIME = "SELECT pg_postmaster_start_time()";
  private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

  @RegisterExtension static final FaultLab LAB = new FaultLab();

  @Test
  void onlyAFreezeThatIsNeverThawedIsEndedAndReported() throws Exception {
    var inspector = new LabInspector(LAB.cluster());
    LabReports reports = LAB.reports();
    String active = inspector.active();
    String standby = TwoHosts.peerOf(active);
    String started = inspector.sql(START_TIME);
    long standbyThaws = thawsInHistory(standby);
    long activeThaws = thawsInHistory(active);
    // An alert about an earlier test might still arrive.
    Instant afterToleratedTime = Instant.now().plusSeconds(120);

    inBackground(standby, "fsfreeze --freeze /; sleep 60; fsfreeze --unfreeze /");
    inBackground(active, FREEZE_DATA + "; fsfreeze --freeze /");

    LabCluster.await(
        "an alert names the freeze",
        DEADLINE,
        () ->
            reports.alerts(afterToleratedTime).stream()
                .anyMatch(alert -> alert.text().contains(active + " stayed frozen")));
    inspector.awaitHealthy(DEADLINE);
    assertThat(inspector.sql(START_TIME)).isEqualTo(started);
    assertThat(futago("status").output()).contains("Last stuck freeze", "on " + active + " at");
    assertThat(thawsInHistory(active)).isEqualTo(activeThaws + 1);
    assertThat(thawsInHistory(standby)).isEqualTo(standbyThaws);
  }

  @Test
  void aSwitchoverDuringAFreezeNeedsNoReboot() throws Exception {
    var inspector = new LabInspector(LAB.cluster());
    String active = inspector.active();
    String standby = TwoHosts.peerOf(active);
    String boot = LAB.cluster().on(active, BOOT_ID);

    LAB.cluster().runOrFail(active, FREEZE_DATA + " && crm_resource --ban --resource group_pgsql");
    try {
      LabCluster.await(
          "the database has moved",
          Duration.ofMinutes(2),
          () -> LAB.cluster().on(standby, "pg_isready").contains("accepting"));
    } finally {
      LAB.cluster().runOrFail(standby, "crm_resource --clear --resource group_pgsql");
    }

    inspector.awaitHealthy(DEADLINE);
    assertThat(LAB.cluster().on(active, BOOT_ID)).isEqualTo(boot);
    assertThat(futago("status").output()).doesNotContain("ended by force");
  }

  /// The delay lets the SSH session end first.
  private static void inBackground(String node, String commands) throws Exception {
    String script = Shell.quote("sleep 2; " + commands);
    LAB.cluster().runOrFail(node, "setsid -f sh -c " + script + " </dev/null >/dev/null 2>&1");
  }

  private static long thawsInHistory(String node) throws Exception {
    LabCluster.Result history = futago("history");
    assertThat(history.status()).as(history.output()).isZero();
    return history.output().lines().filter(line -> line.contains(node + " stayed frozen")).count();
  }

  private static LabCluster.Result futago(String command) throws Exception {
    return LAB.cluster().futago(LabCluster.words(command, LAB.spec()));
  }
}
