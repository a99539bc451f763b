package futago.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cluster.health.AlertMessages;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Situation;
import futago.remote.CommandResult;
import futago.remote.ScriptedNode;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import futago.stage.alert.AlertExample;
import futago.text.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the CLI output for a cluster with alerts configured.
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
    works = "way\t" + AlertExample.spec(HOOK).alerts().channels().getFirst().id() + "\tworks\n";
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
        .startsWith("Did the test message arrive at hooks.slack.com (slack)?");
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
            "The clocks on alice and b ob differ by about 4 minutes.|nodes=2;;;0;2 findings=1");
  }

  /// Release 1.0.0 stores the cause `login`.
  @ParameterizedTest
  @CsvSource({
    "nopassword, 250, No password will work",
    "login, 550 5.7.30 Basic authentication is not supported, No password will work",
    "apppassword, 534, Create an app password",
    "login, 535 5.7.8 Authentication failed, To replace a rejected password"
  })
  void alertsAndStatusGiveTheRemedyForTheCause(String cause, String reply, String remedy) {
    String failure = "\talerts.cause." + cause + "\t" + reply + "\n";
    String state =
        works.replace("works\n", "fails\t1" + failure)
            + "found\tchannel:a\t30\t1\talerts.unsent\talice\tit@example.com\t09:00"
            + failure
            + "end";
    var situation = Situation.of(List.of("pacemaker-2.1.5 healthy", "both: alerts = " + state));
    cli.connector = (node, _, _) -> situation.node(node.name());

    assertThat(cli.run("alerts", file).err()).contains(remedy);
    assertThat(cli.run("status", file).out().replaceAll("\\s+", " ")).contains(remedy);
  }

  @Test
  void aRetiredServiceIsNamedEvenIfItsServerAcceptsAlerts() throws Exception {
    String connector = HOOK.replace("hooks.slack.com", "example.webhook.office.com");
    Files.writeString(Path.of(file), AlertExample.json(connector));
    String id = AlertExample.spec(connector).alerts().channels().getFirst().id();
    var situation =
        Situation.of(
            List.of("pacemaker-2.1.5 healthy", "both: alerts = way\t" + id + "\tworks\nend"));
    cli.connector = (node, _, _) -> situation.node(node.name());

    assertThat(cli.run("alerts", file).out())
        .contains("create a workflow")
        .doesNotContain("canary");
  }

  /// Monitoring systems read exit status 2 as CRITICAL, so a usage error must exit with 3.
  @Test
  void aWrongCommandLineIsUnknownForAMonitoringSystem() {
    for (TestCli.Result result :
        List.of(cli.run("status", "--check"), cli.run("status", file, "--check", "--tiemout"))) {
      assertThat(result.status()).isEqualTo(3);
      assertThat(result.out()).startsWith("FUTAGO UNKNOWN - ");
    }
  }

  @Test
  void theCheckEndsWithinItsTimeout() {
    cli.connector =
        (node, _, _) ->
            new CapturedNode(node.name(), Map.of())
                .whenAsked(_ -> {
                  new CountDownLatch(1).await();
                  throw new AssertionError("nothing releases this");
                });

    TestCli.Result result = cli.run("status", file, "--check", "--timeout", "1s");

    assertThat(result.status()).isEqualTo(2);
    assertThat(result.out())
        .startsWith("FUTAGO CRITICAL - pgha: the nodes did not respond within 1 s.");
  }

  @Test
  void theHistoryListsAnOutageAndTheAvailability() {
    String log =
        "1000 check ok false ok\n"
            + "5000 check no-answer false ok\n"
            + "5006 check ok true ok\n"
            + "5007 cause node-lost alice\n"
            + "11000 now\n";
    cli.connector =
        (node, _, _) -> {
          var answering = new CapturedNode(node.name(), Map.of());
          return node.name().equals("bob")
              ? answering.gives("last-seen", new CommandResult(0, log, ""))
              : answering;
        };

    TestCli.Result result = cli.run("history", file);

    assertThat(result.status()).isZero();
    assertThat(result.out())
        .contains(
            "alice failed. Down for 6 s. The database moved to bob.",
            "Last 30 days: 99.9400 %",
            "99.99 %",
            "30 days: missed");
    assertThat(result.err()).contains("Only the log on bob");
    assertThat(cli.run("history", file, "--json").out())
        .contains("\"cause\" : \"NODE_LOST\"", "\"percent\" : 99.9400");
  }

  @Test
  void settingsThatCauseTroubleAreNamed() throws Exception {
    String fields =
        "\"prometheus\": \"192.168.137.5\", "
            + AlertExample.MAIL_AND_SLACK.replace("mail.example.com", "smtp.office365.com");
    ClusterSpec spec =
        SpecReader.parse(
            AlertExample.json(fields).replaceFirst("(\"version\" ?: ?)\"15\"", "$1\"17\""));

    assertThat(AlertMessages.cautions(spec))
        .map(Message::key)
        .containsExactly("alerts.office365", "alerts.old-exporter");
  }

  @ParameterizedTest
  @CsvSource({
    "ptb.discord.com, DISCORD",
    "hooks.slack-gov.com, SLACK",
    "prod-1.usgovvirginia.logic.azure.us:443, TEAMS"
  })
  void moreWebhookHostsAreRecognized(String host, AlertChannel.Kind kind) throws Exception {
    ClusterSpec spec =
        AlertExample.spec("\"alerts\": [{\"webhook\": \"https://" + host + "/...\"}]");
    assertThat(spec.alerts().channels().getFirst().kind()).isEqualTo(kind);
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
    assertThat(result.out()).contains("alice can deliver to hooks.slack.com (slack)");
    assertThat(result.err()).contains("Alerts on bob are not set up");
  }

  @Test
  void thePlanShowsTheProgramAndNoSecret() {
    assertThat(cli.run("plan", file, "--json").out())
        .contains("run_round()", "alert.test")
        .doesNotContain("canary");
  }
}
