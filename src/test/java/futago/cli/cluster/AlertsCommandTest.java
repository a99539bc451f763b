package futago.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cluster.reading.Situation;
import futago.remote.CommandResult;
import futago.remote.ScriptedNode;
import futago.stage.alert.AlertExample;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the command line says of a cluster with alerts.
class AlertsCommandTest {
  private static final String HOOK =
      "\"alerts\": {\"webhook\": \"https://hooks.slack.com/canary\"}";

  @TempDir private Path home;
  private TestCli cli;
  private String file;
  private String works;

  @BeforeEach
  void itsFile() throws Exception {
    cli = new TestCli(home);
    file = Files.writeString(home.resolve("cluster.json"), AlertExample.json(HOOK)).toString();
    works = "way\t" + AlertExample.spec(HOOK).alerts().ways().getFirst().id() + "\tworks\n";
  }

  @ParameterizedTest
  @CsvSource({"ｙｅｓ, 0", "no, 1"})
  void aTestIsGoodOnceItHasCome(String answer, int status) {
    cli.connector =
        (node, _, _) ->
            new ScriptedNode(node.name())
                .on("test", (_, _) -> new CommandResult(0, works + "end\n", ""));
    cli.typing(answer);
    TestCli.Result result = cli.run("alerts", file, "--test");
    assertThat(cli.questions)
        .singleElement()
        .asString()
        .startsWith("Has the test come to hooks.slack.com (slack)?");
    assertThat(result.status()).isEqualTo(status);
    assertThat(result.err().contains("spam")).isEqualTo(status == 1);
  }

  @Test
  void statusSaysWhatTheNodesHaveFoundOnceAndNoMore() {
    String found =
        works
            + "found\tclock\t20\t0\talerts.clocks\talice\tb|\u001b[2Job\t4\n"
            + "found\tx\t40\t0\talerts.newer\t1\n"
            + "end";
    var situation = Situation.of(List.of("pacemaker-2.1.5 healthy", "both: alerts = " + found));
    cli.connector = (node, _, _) -> situation.node(node.name());
    TestCli.Result result = cli.run("status", file, "--check");
    assertThat(result.status()).isOne();
    assertThat(result.out().strip())
        .endsWith(
            "The clocks of alice and b ob are some 4 minutes apart.|nodes=2;;;0;2 findings=1");
  }

  @Test
  void aNodeWithoutThemIsNamed() {
    var situation =
        Situation.of(
            List.of(
                "pacemaker-2.1.5 healthy",
                "alice: alerts = " + works + "end",
                "bob: alerts = absent"));
    cli.connector = (node, _, _) -> situation.node(node.name());
    TestCli.Result result = cli.run("alerts", file);
    assertThat(result.out()).contains("alice reaches hooks.slack.com (slack)");
    assertThat(result.err()).contains("not set up on bob");
  }

  @Test
  void thePlanShowsTheProgramAndNoSecret() {
    assertThat(cli.run("plan", file, "--json").out())
        .contains("do_round()", "alert.test")
        .doesNotContain("canary");
  }
}
