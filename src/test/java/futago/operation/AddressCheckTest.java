package futago.operation;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.engine.JournalReader;
import futago.engine.RunEvent;
import futago.engine.StepOutcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that no command starts a virtual IP that another machine has.
class AddressCheckTest {
  private static final String PROBE = "address-owner";
  private static final String MAC = "52:54:00:12:34:56";
  private static final String TOKEN = "take-192.168.137.201";

  @TempDir private Path home;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "check",
        "apply",
        "restore --everything --confirm pgha",
        "apply --confirm " + TOKEN,
        "restore --everything --confirm pgha --confirm " + TOKEN,
        "restore --everything --rehearse --dry-run",
        "restore --everything --rehearse --confirm pgha"
      })
  void refusesBeforeAnyChange(String command) throws Exception {
    ScriptedHosts hosts = hostsFor(command);
    hosts.bob.answers(PROBE, 0, MAC);

    TestCli.Result result = run(hosts, command);

    assertThat(result.out() + result.err()).contains("192.168.137.201", MAC, "unused address");
    assertRefused(result);
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "start --yes", "serve-old-data --on bob"})
  void aBuiltClusterIsToldTheWayBack(String command) throws Exception {
    ScriptedHosts hosts = hostsFor(command);
    hosts.bob.answers(PROBE, 0, MAC);

    TestCli.Result result = run(hosts, command);

    assertThat(result.err())
        .contains(MAC, "disconnect it", "--confirm " + TOKEN, "wrong database")
        .doesNotContain("unused address");
    assertRefused(result);
  }

  @ParameterizedTest
  @CsvSource({"0, " + MAC, "2, ''", "1, no-link"})
  void theTokenStartsABuiltCluster(int status, String output) throws Exception {
    PoweredHosts cluster = PoweredHosts.stopped();
    cluster.hosts.both(node -> node.answers(PROBE, status, output));

    assertRefused(run(cluster.hosts, "start --confirm take-192.168.137.202"));
    assertThat(cluster.log).isEmpty();

    TestCli.Result result = run(cluster.hosts, "start --confirm " + TOKEN);

    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(cluster.log).anyMatch(line -> line.matches("alice start .*pacemaker.*"));
  }

  @ParameterizedTest
  @CsvSource({"yes, false", TOKEN + ", true"})
  void aPromptTakesOnlyTheToken(String typed, boolean starts) throws Exception {
    PoweredHosts cluster = PoweredHosts.stopped();
    cluster.hosts.bob.answers(PROBE, 0, MAC);

    TestCli.Result result =
        cluster.hosts.run(new TestCli(home).typing(typed), home, List.of("start"));

    assertThat(result.err()).contains(MAC, "disconnect it", "wrong database");
    assertThat(!cluster.log.isEmpty()).as(result.toString()).isEqualTo(starts);
  }

  @Test
  void theTokenIsNotTakenForANodeName() throws Exception {
    ScriptedHosts hosts = hostsFor("serve-old-data");
    hosts.bob.answers(PROBE, 0, MAC);

    TestCli.Result result = run(hosts, "serve-old-data --on bob --dry-run --confirm " + TOKEN);

    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(result.err()).contains(MAC);
    assertRefused(run(hosts, "serve-old-data --on bob --confirm take-192.168.137.202"));
  }

  @ParameterizedTest
  @ValueSource(strings = {TOKEN, "take-fd00::201"})
  void theTokenAnswersNoOtherQuestion(String token) {
    // A database can have any name, and no operation asks for that and for an address.
    assertThat(TypedConfirmation.Subject.values())
        .filteredOn(subject -> subject.fits(token) && subject != TypedConfirmation.Subject.OBJECT)
        .containsExactly(TypedConfirmation.Subject.VIRTUAL_IP);
  }

  @ParameterizedTest
  @CsvSource({"apply, 2, ''", "start, 2, ''", "apply, 1, no-link", "start, 1, no-link"})
  void aCheckThatFailsDoesNotMeanFree(String command, int status, String output) throws Exception {
    assertRefused(
        run(hostsFor(command).both(node -> node.answers(PROBE, status, output)), command));
  }

  @ParameterizedTest
  @CsvSource({"own, 0, " + MAC, "'', 1, peer", "'', 1, no-link"})
  void theNodesThemselvesAreNoConflict(String ofAlice, int status, String ofBob) throws Exception {
    for (String command : List.of("apply", "start")) {
      ScriptedHosts hosts = hostsFor(command);
      hosts.alice.answers(PROBE, 1, ofAlice);
      hosts.bob.answers(PROBE, status, ofBob);

      TestCli.Result result = run(hosts, command + " --dry-run");

      assertThat(result.status()).as(result.err()).isZero();
    }
  }

  @Test
  void anActionOnARunningDatabaseDoesNotAsk() throws Exception {
    ScriptedHosts hosts = ScriptedHosts.in("standby-bob");

    assertThat(run(hosts, "online bob --dry-run").status()).isZero();
    assertThat(hosts.alice.asked()).noneMatch(probes -> probes.contains(PROBE));
  }

  private void assertRefused(TestCli.Result result) throws Exception {
    assertThat(result.status()).as(result.toString()).isEqualTo(ExitStatus.REFUSED);
    for (Path journal : JournalReader.all(home.resolve(".local/state/futago"), "pgha")) {
      assertThat(JournalReader.read(journal))
          .noneMatch(event ->
              event instanceof RunEvent.Finished step && step.outcome() == StepOutcome.APPLIED);
    }
  }

  private static ScriptedHosts hostsFor(String command) throws Exception {
    return switch (command.split(" ", -1)[0]) {
      case "start" -> PoweredHosts.stopped().hosts;
      case "serve-old-data" -> ScriptedHosts.in("newest-away").withoutAlice();
      case "restore" -> ScriptedHosts.afterDisaster();
      default -> ScriptedHosts.blank();
    };
  }

  private TestCli.Result run(ScriptedHosts hosts, String command) throws Exception {
    return hosts.run(new TestCli(home), home, List.of(command.split(" ")));
  }
}
