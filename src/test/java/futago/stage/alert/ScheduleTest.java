package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The alert service checks rarely while all is quiet, and at once when something happens.
@Tag("slow")
class ScheduleTest {
  private static final int QUIET_ROUND = 21;

  @TempDir private Path directory;
  private AlertNode alice;

  @BeforeEach
  void healthyNode() throws Exception {
    Files.writeString(directory.resolve("now"), "1800000000");
    alice =
        new AlertNode(directory, "alice")
            .install(AlertExample.spec("\"alerts\": [{\"watch\": \"192.168.138.201\"}]"));
    alice.checks("ok true ok", 0);
  }

  /// Returns the rounds from [#QUIET_ROUND] on in which Pacemaker is checked.
  ///
  /// @param event shell code that runs just before that round
  private List<String> clusterChecksAfter(String event) throws Exception {
    return alice
        .run(
            """
            write_health
            for ((round = 0; round < %1$d + 6; round++)); do
              ((round != %1$d)) || { %2$s; }
              notice_events "$round"
              select_due_checks "$round"
              ((round < %1$d)) || [[ ${due_checks[*]} != *cluster* ]] || echo "$round"
            done
            """
                .formatted(QUIET_ROUND, event))
        .lines()
        .toList();
  }

  @Test
  void aQuietClusterIsCheckedInEveryFourthRound() throws Exception {
    assertThat(clusterChecksAfter(":")).containsExactly("23");
  }

  @Test
  void aFailingClientCheckBringsBackEveryRound() throws Exception {
    assertThat(
            clusterChecksAfter("echo 'no-answer true ok,5,0 0' >$here/client-check; write_health"))
        .containsExactly("21", "22", "23", "24", "25", "26");
  }

  @Test
  void aChangedReportBringsBackEveryRound() throws Exception {
    assertThat(clusterChecksAfter("write_attribute \"$SHARED_ATTRIBUTE\" changed"))
        .containsExactly("21", "22", "23", "24", "25", "26");
  }

  @Test
  void theWatchdogIsNotifiedEveryMinute() throws Exception {
    assertThat(watchdogNotifications(10)).containsExactly("0", "60", "120");
  }

  @Test
  void slowRoundsDoNotLetTheWatchdogExpire() throws Exception {
    assertThat(watchdogNotifications(70)).containsExactly("0", "70", "140");
  }

  @Test
  void aBusyNodeGetsMoreTimeForARound() throws Exception {
    String notify = "NOTIFY_SOCKET=unused; systemd-notify() { echo \"$2\"; }; %s; notify_watchdog";

    assertThat(alice.run(notify.formatted(":"))).isEqualTo("WATCHDOG_USEC=300000000\n");
    assertThat(alice.run(notify.formatted("note_load alice")))
        .isEqualTo("WATCHDOG_USEC=1800000000\n");
  }

  /// Runs the main loop for 150 simulated seconds, and returns the times at which it notifies.
  private List<String> watchdogNotifications(int secondsPerRound) throws Exception {
    return alice
        .run(
            """
            NOTIFY_SOCKET=unused elapsed=0
            read_clock() { uptime=$elapsed; }
            systemd-notify() { echo "$elapsed"; }
            notice_events() { :; }
            run_round() { :; }
            run_check() { :; }
            sample_load() { :; }
            queue_has_work() { false; }
            # The loop waits for the next round with read.
            read() { (((elapsed += %d) < 150)) || exit 0; }
            watch
            """
                .formatted(secondsPerRound))
        .lines()
        .toList();
  }
}
