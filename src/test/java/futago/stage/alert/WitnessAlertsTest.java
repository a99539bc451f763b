package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests when the witness posts a message. The clock and `corosync-qnetd` are simulated.
@Tag("medium")
class WitnessAlertsTest {
  /// `after SECONDS` runs a round, `request` is one of a node, and `sent` delivers all messages.
  private static final String WITNESS =
      """
      . ./program
      read_clock() { now=$((1800000000 + elapsed)) uptime=$((1000 + elapsed)); }
      connected_nodes() { echo "$connected"; }
      save_state() { :; }
      system_name() { echo Debian 13; }
      after() { elapsed=$((elapsed + $1)); run_round; }
      request() { echo "1 7 alice,bob 0123456789abcdef 9" >"$RECORD"; touch -d "@$((elapsed + 1))" "$RECORD"; }
      sent() { for file in outbox/*; do tail -n +3 "$file"; rm "$file"; done; echo "-- $elapsed"; }
      elapsed=0 connected=0
      mkdir -p "${RECORD%/*}"; request; read_clock; begin_watch
      """;

  @TempDir private Path directory;

  @BeforeEach
  void install() throws Exception {
    ClusterSpec spec =
        SpecReader.parse(Files.readString(Path.of("src/test/resources/programs/cluster.json")));
    Files.writeString(
        directory.resolve("program"), WitnessAlerts.programText(spec, directory.toString()));
  }

  @Test
  void silenceIsReportedOnceAndThenResolved() throws Exception {
    assertThat(run("after 80; sent; after 10; sent; after 600; sent; request; after 10; sent"))
        .startsWith("-- 80\nNeither alice nor bob has contacted the witness since")
        .containsSubsequence("Act now:", "-- 90\n-- 690\nResolved:", "-- 700");
  }

  @Test
  void eitherSignOfLifeIsEnough() throws Exception {
    assertThat(run("connected=1; after 200; connected=0; request; after 200; after 80; sent"))
        .isEqualTo("-- 480");
  }

  @Test
  void aPlannedStopCausesNoAlert() throws Exception {
    assertThat(run("touch $PLANNED_STOP; after 3600; sent; after $WEEK; sent"))
        .startsWith("-- 3600\nWeekly summary")
        .contains("stopped on purpose")
        .doesNotContain("Act now");
  }

  @Test
  void aWitnessThatHasLostItsOwnNetworkSendsNothingAfterward() throws Exception {
    assertThat(run("after 100; after 3600; request; after 10; sent")).isEqualTo("-- 3710");
  }

  @Test
  void anEarlierAlertThatIsStillWaitingDoesNotSwallowTheResolution() throws Exception {
    String commands =
        """
        write_message outbox/other.000000001 "$URGENT" earlier; after 10; request; after 10
        after 100; rm outbox/"${QUEUES[0]}".*; request; after 10; sent
        """;

    assertThat(run(commands)).contains("Resolved:");
  }

  @Test
  void aRestartNeitherRepeatsNorResolvesTheAlert() throws Exception {
    assertThat(run("after 100; sent >/dev/null; begin_watch; after 10; after 100; sent"))
        .isEqualTo("-- 210");
  }

  @Test
  void theSummaryComesEveryWeek() throws Exception {
    String backup =
        "mkdir -p $REPOSITORY/backup/$CLUSTER/1F; touch -d 2027-01-15 $_/backup.manifest";

    assertThat(
            run(
                backup
                    + "; connected=2; after $((WEEK - 10)); sent; after 10; sent; after 10; sent"))
        .startsWith("-- 604790\nWeekly summary")
        .contains("2 of 2", "alice, bob", "2027-01-15")
        .endsWith("-- 604800\n-- 604810");
  }

  @Test
  void theEndOfItsSupportComesWithTheSummary() throws Exception {
    assertThat(run("connected=2; after $((150 * WEEK)); sent")).doesNotContain("security fixes");
    assertThat(run("connected=2; after $((160 * WEEK)); sent"))
        .contains("Debian 13 on witness is 2030-06-30", "Replace a machine");
  }

  private String run(String commands) throws Exception {
    LocalShell.Result result =
        new LocalShell("bash", directory)
            .run(
                Run.asRoot(
                    "bash",
                    "-c",
                    "cd \"$1\"\n" + WITNESS + commands,
                    "test",
                    directory.toString()));
    assertThat(result.error()).isEmpty();
    return result.output().strip();
  }
}
