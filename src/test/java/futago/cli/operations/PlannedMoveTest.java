package futago.cli.operations;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Captures;
import futago.remote.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What stops `switchover`, `standby` and the drills. The database runs on alice.
class PlannedMoveTest {
  private static final String MOVE = "crm_resource --move";
  private static final String STANDBY = "--name standby --update on";

  private final CapturedNode alice = new CapturedNode("alice", Captures.DEBIAN_12, "healthy");
  private final CapturedNode bob = new CapturedNode("bob", Captures.DEBIAN_12, "healthy");

  @TempDir private Path home;
  private TestCli cli;

  @BeforeEach
  void connect() {
    cli = new TestCli(home);
    cli.connector = (node, _, _) -> node.name().equals("alice") ? alice : bob;
    cli.environment.put("FUTAGO_POSTGRES_PASSWORD", "secret");
    // The move ends the run, so that no test waits for the captured status to change.
    moveExitsWith(1, "stopped by the test");
  }

  private void moveExitsWith(int status, String error) {
    Stream.of(alice, bob).forEach(node -> node.gives(MOVE, new CommandResult(status, "", error)));
  }

  private void disksDifferBy(int kib) {
    alice.says("data-disk", "space 4096 262144 200000\nverified\t1790000000\t" + kib);
  }

  private TestCli.Result run(String commandLine) throws IOException {
    var words = new ArrayList<>(List.of(commandLine.split(" ")));
    words.add(1, cli.example("--platform", "debian-corosync"));
    return cli.run(words.toArray(String[]::new));
  }

  private boolean ran(String command) {
    return Stream.of(alice, bob)
        .flatMap(node -> node.ran().stream())
        .anyMatch(line -> line.contains(command));
  }

  private void assertRefused(TestCli.Result result, String... reasons) {
    assertThat(result.status()).as(result.out() + result.err()).isEqualTo(3);
    assertThat(result.out() + result.err()).contains(reasons);
    assertThat(ran(MOVE) || ran(STANDBY)).as("changed the cluster").isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "switchover --yes",
        "switchover --dry-run",
        "standby alice --yes",
        "standby bob --yes",
        "drill switchover --yes"
      })
  void knownDifferencesAreRefusedWithTheRemedy(String commandLine) throws IOException {
    disksDifferBy(9644);
    assertRefused(run(commandLine), "verify-disks cluster.json --repair", "--confirm 9644");
  }

  @Test
  void aVerificationWithoutDifferencesStopsNothing() throws IOException {
    disksDifferBy(0);
    run("switchover --yes");
    assertThat(ran(MOVE)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"switchover", "standby alice"})
  void theOptionOverridesTheRefusal(String command) throws IOException {
    disksDifferBy(9644);
    assertRefused(run(command + " --confirm 9644"), "add --yes");
    run(command + " --yes --confirm 9644");
    assertThat(ran(MOVE)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"9644", " ９６４４ "})
  void typingTheAmountOverridesTheRefusal(String typed) throws IOException {
    disksDifferBy(9644);
    cli.typing(typed);
    run("switchover");
    assertThat(ran(MOVE)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"switchover", "drill switchover"})
  void neitherYesNorAnEarlierAmountIsAnOverride(String command) throws IOException {
    disksDifferBy(9644);
    assertRefused(run(command + " --yes --confirm 8"), "9644");
    cli.typing("yes");
    assertRefused(run(command), "9644");
  }

  @Test
  void theOverrideDoesNotCoverDifferencesThatAreFoundDuringThePrompt() throws IOException {
    disksDifferBy(8);
    cli.typing("8").duringPrompt = () -> disksDifferBy(9644);
    assertRefused(run("switchover"), "The cluster changed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"switchover", "standby bob", "drill switchover"})
  void differencesThatAreFoundDuringThePromptStopTheCommand(String command) throws IOException {
    cli.typing("yes").duringPrompt = () -> disksDifferBy(9644);
    assertRefused(run(command), "The cluster changed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"switchover", "standby alice", "drill switchover"})
  void theDatabaseIsNotStoppedIfThePeerFailsDuringThePrompt(String command) throws IOException {
    cli.typing("yes").duringPrompt =
        () -> {
          alice.shows(Captures.DEBIAN_12, "offline-bob");
          bob.dies();
        };
    assertRefused(run(command), "bob");
  }

  @ParameterizedTest
  @CsvSource({"2006, 2006, true", "2006, 9000, false", "9000, 2006, false"})
  void theDowntimeIsShownIfTheNodesHaveRecordedThisOutage(int end, int now, boolean isShown)
      throws IOException {
    String start = "1000 check ok %s ok\n2000 check no-answer false ok\n";
    String rest = (end > now ? "" : end + " check ok %s ok\n") + now + " now\n";
    String log = start + rest;
    alice.gives("/history", new CommandResult(0, log.formatted(true, false), ""));
    bob.gives("/history", new CommandResult(0, log.formatted(false, true), ""));
    alice.takes(
        MOVE,
        () ->
            Stream.of(alice, bob)
                .forEach(node -> node.shows(Captures.DEBIAN_12, "moved-constraints-left")));

    TestCli.Result result = run("switchover --yes");

    assertThat(result.out()).as(result.err()).contains("Switched over.");
    assertThat(result.out().lines().filter(line -> line.startsWith("Downtime")))
        .isEqualTo(isShown ? List.of("Downtime: clients could not write for 6 s.") : List.of());
  }

  @Test
  void aFailedStartOnTheTargetIsExplainedAndLeavesTheNodeOnline() throws IOException {
    moveExitsWith(3, "  * pgsql start on bob returned 'error'\n");

    TestCli.Result result = run("standby alice --yes");

    assertThat(result.status()).isEqualTo(1);
    assertThat(result.err())
        .contains("failed to start on bob, and is running on its original node again")
        .contains("reported: pgsql start on bob returned 'error'");
    assertThat(ran(STANDBY)).isFalse();
  }
}
