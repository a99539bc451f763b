package futago.ui.frame;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.simulator.SimulatedCluster;
import futago.spec.PlatformName;
import futago.stage.alert.ScriptedMailServer;
import futago.stage.alert.TrialCommands;
import futago.stage.alert.TrialHost;
import futago.ui.theme.Scrolling;
import java.time.Duration;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the alert section of the form against a mail server on loopback.
@Tag("slow")
class AlertSetupWindowTest extends WindowFixture {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String RESULT = "#alert-test-mail-result";

  private SimulatedCluster hosts;
  private ScriptedMailServer mail;

  /// A simulated host whose test alerts are sent by a local shell.
  private record SendingHost(RemoteNode simulated, RemoteNode local, Run checkCurl)
      implements RemoteNode {
    @Override
    public String name() {
      return simulated.name();
    }

    @Override
    public CommandResult run(Run run, OutputListener output)
        throws RemoteException, InterruptedException {
      boolean sends = run.equals(checkCurl) || run.argv().getLast().contains("test_channels");
      return (sends ? local : simulated).run(run, output);
    }

    @Override
    public void close() {
      simulated.close();
    }
  }

  /// The mail server has no TLS, so the hosts do not insist on it.
  @Override
  WindowContext context() throws Exception {
    hosts = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC);
    Run checkCurl = new TrialCommands(hosts.simulation.spec()).checkCurl();
    return TestWindow.context(
        home,
        Map.of(),
        (node, _, _) ->
            new SendingHost(
                hosts.connect(node),
                new TrialHost(node.name(), home, script -> script.replace("--ssl-reqd", "")),
                checkCurl));
  }

  @BeforeEach
  void fillIn() throws Exception {
    mail = new ScriptedMailServer();
    new Journey(window, home.resolve("pictures"), LONG, LONG).fillIn(hosts.simulation.spec());
    window.fire("#wizard-backups");
    window.fire("#alerts-send");
    window.draw();
  }

  @AfterEach
  @Override
  void close() throws Exception {
    super.close();
    hosts.close();
    mail.close();
  }

  private void enterMail() {
    window.write("#field-alerts-mail", "it@example.com");
    window.on(window.part(Node.class, "#field-alerts-by")::requestFocus);
    window.write("#field-alerts-by", "smtp://127.0.0.1:" + mail.port());
    window.press(KeyCode.TAB);
  }

  private void clickTest() {
    window.on(() -> Scrolling.to(window.part(Node.class, "#alert-test-mail")));
    window.click("#alert-test-mail");
  }

  private void answer(String password) {
    window.await(LONG, () -> window.has("#dialog-secret"));
    window.write("#dialog-secret", password);
    window.fire("#secrets-ok");
  }

  @Test
  void onlyTheChosenChannelIsTestedAndTheButtonKeepsTheFocus() {
    clickTest();
    assertThat(window.text(RESULT)).contains("Email recipient");
    window.write("#field-alerts-webhook", "http://127.0.0.1:" + mail.port() + "/...");
    window.fire("#alert-type-mail");
    enterMail();
    assertThat(window.text("#field-alerts-by")).isEqualTo("127.0.0.1");
    assertThat(window.text("#alert-port")).isEqualTo(Integer.toString(mail.port()));

    clickTest();
    window.await(LONG, () -> window.has(RESULT + ".check-good"));
    assertThat(mail.accepted()).hasSize(2);
    assertThat(window.isFocused("#alert-test-mail")).isTrue();
    new PictureSeries(window, "alert").accept("sent");
  }

  @Test
  void aPasswordIsPromptedForUntilItHasPassedTheTest() {
    enterMail();
    window.write("#field-alerts-user", "it");
    clickTest();
    window.await(LONG, () -> window.has("#dialog-secret"));
    window.press(KeyCode.ESCAPE);
    window.await(() -> window.says(RESULT, "No alert was sent"));

    mail.reply("EHLO", "250-test\r\n250 AUTH LOGIN");
    mail.reply("AUTH", "535 5.7.8 Authentication failed");
    clickTest();
    answer("wrong");
    window.await(LONG, () -> window.says(RESULT, "rejected the credentials"));
    assertThat(window.isFocused("#alert-test-mail")).isTrue();
    window.on(() -> Scrolling.to(window.part(Node.class, RESULT)));
    new PictureSeries(window, "alert").accept("rejected");

    mail.reply("EHLO", "250 test");
    clickTest();
    answer("right");
    window.await(LONG, () -> window.has(RESULT + ".check-good"));
    clickTest();
    window.await(LONG, () -> mail.accepted().size() == 4 && window.has(RESULT + ".check-good"));
  }

  @Test
  void channelsAreMarkedAndContinueLeadsToAHiddenProblem() {
    assertThat(window.has("#alert-type-mail .filled")).isFalse();
    enterMail();
    window.write("#alert-port", "70000");
    window.fire("#alert-type-ntfy");
    window.write("#field-alerts-ntfy", "http://127.0.0.1/...");
    window.draw();
    assertThat(window.has("#field-alerts-mail")).isFalse();
    assertThat(window.has("#alert-type-ntfy .filled")).isTrue();
    assertThat(window.has("#alert-type-mail .wrong")).isTrue();

    window.finishWizard();
    assertThat(window.isFocused("#field-alerts-by")).isTrue();
    assertThat(window.text("#field-alerts-by-problem")).contains("65535").doesNotContain("smtp://");
    assertThat(window.place("#field-alerts-by").getMinY()).as("in view").isBetween(0.0, 800.0);
    new PictureSeries(window, "alert").accept("wrong");
  }
}
