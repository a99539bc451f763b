package futago.cli;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.context.ExitStatus;
import futago.engine.JournalReader;
import futago.operation.EveryOperation;
import futago.operation.ScriptedHosts;
import futago.platform.ResourceNames;
import futago.stage.AppliedSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests which operations need `--yes` if there is no terminal.
class UnattendedTest {
  private static final String ADVICE = "add --yes";

  @TempDir private Path home;

  @ParameterizedTest
  @MethodSource("futago.operation.EveryOperation#all")
  void anOperationRunsWithoutYesUnlessItIsDisruptive(EveryOperation operation) throws Exception {
    List<String> words =
        operation.command().stream().filter(word -> !word.equals("--yes")).toList();

    TestCli.Result result = operation.hosts().call().run(new TestCli(home), home, words);

    if (operation.command().contains("--yes")) {
      assertRefusedWithoutARun(result);
    } else {
      assertThat(result.out() + result.err()).doesNotContain(ADVICE);
      assertThat(journals()).as(result.toString()).isNotEmpty();
    }
  }

  @Test
  void aSpecOnStandardInputIsNoConsent() throws IOException {
    var cli = new TestCli(home);
    cli.input = Files.readString(ScriptedHosts.blank().writeSpec(home));

    assertRefusedWithoutARun(cli.run("remove", "-"));
    assertThat(cli.run("remove", "-", "--dry-run").status()).isZero();
    assertThat(cli.run("remove", "-", "--yes").status()).isZero();
  }

  @Test
  void theStandbyNodeEntersStandbyModeWithoutYes() throws IOException {
    run(ScriptedHosts.in("healthy"), "standby", "bob");

    assertThat(journals()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "virtualIp.address, 192.168.137.202, true",
    "postgresql.port, 5433, true",
    "nodes[1].address, 192.168.137.103, true",
    "witness.address, 192.168.137.9, true",
    "nodes[0].replication.address, 10.0.0.1, true",
    "postgresql.owner, shop, false"
  })
  void applyNeedsYesForDowntimeOrARemoval(String field, String before, boolean needsYes)
      throws IOException {
    ScriptedHosts hosts = built(field + "=" + before + "\n");

    TestCli.Result result = run(hosts, "apply");

    assertThat(result.out()).contains(field);
    if (needsYes) {
      assertRefusedWithoutARun(result);
      result = run(hosts, "apply", "--yes");
    }
    assertThat(result.out() + result.err()).doesNotContain(ADVICE);
    assertThat(journals()).hasSize(1);
  }

  @Test
  void applyNeedsYesForARestartThatNoFieldShows() throws IOException {
    ScriptedHosts hosts =
        built("")
            .both(node ->
                node.answers(
                    "services",
                    0,
                    "corosync.service active enabled\npacemaker.service active enabled"));

    TestCli.Result result = run(hosts, "apply");

    assertThat(result.status()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.out() + result.err()).contains(ADVICE, "Corosync");
    assertThat(hosts.alice.commands()).noneMatch(command -> command.contains("systemctl"));
    assertThat(run(hosts, "apply", "--yes").out()).doesNotContain(ADVICE);
    assertThat(hosts.alice.commands()).anyMatch(command -> command.contains("systemctl"));
  }

  private static ScriptedHosts built(String differences) {
    ScriptedHosts hosts = ScriptedHosts.blank();
    String record = AppliedSpec.recordOf(hosts.spec()) + differences;
    return hosts.both(node ->
        node.answers("cib-resources", 0, ResourceNames.GROUP + "\n.")
            .answers("applied-spec", 0, record.replaceAll("(?m)^(?=.)", "record ") + "end"));
  }

  private void assertRefusedWithoutARun(TestCli.Result result) throws IOException {
    assertThat(result.status()).as(result.toString()).isEqualTo(ExitStatus.REFUSED);
    assertThat(result.err()).contains(ADVICE);
    assertThat(journals()).isEmpty();
  }

  private List<Path> journals() throws IOException {
    return JournalReader.all(home.resolve(".local/state/futago"), "pgha");
  }

  private TestCli.Result run(ScriptedHosts hosts, String... words) throws IOException {
    return hosts.run(new TestCli(home), home, List.of(words));
  }
}
