package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import futago.command.Run;
import futago.command.Secret;
import futago.operation.build.AlertTrial;
import futago.spec.ClusterSpec;
import futago.text.Texts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends test alerts from hosts without `futago-alert` to servers on loopback.
@Tag("slow")
class AlertTrialTest {
  @TempDir private Path run;
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private volatile int answer = 200;
  private HttpServer web;
  private ScriptedMailServer mail;
  private UnaryOperator<String> onBob = UnaryOperator.identity();

  @BeforeEach
  void servers() throws IOException {
    mail = new ScriptedMailServer();
    web = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    web.createContext(
        "/canary",
        exchange -> {
          bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          byte[] echo = exchange.getRequestURI().toString().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(answer, echo.length);
          exchange.getResponseBody().write(echo);
          exchange.close();
        });
    web.start();
  }

  @AfterEach
  void nothingIsLeftBehind() throws IOException {
    web.stop(0);
    mail.close();
    assertThat(run).isEmptyDirectory();
  }

  @Test
  void bothHostsSendUnderTheirNodeNamesInTheAlertLanguage() throws Exception {
    AlertTrial trial = send(AlertExample.spec(webChannel("webhook") + ", \"language\": \"ja\""));

    assertThat(trial.passed()).isTrue();
    assertThat(bodies).hasSize(2);
    assertThat(bodies.getFirst()).contains("\"node\":\"alice\"", "これはテストです");
    assertThat(bodies.getLast()).contains("\"node\":\"bob\"");
  }

  @Test
  void theSecretIsOnlyInTheConfidentialInput() throws Exception {
    ClusterSpec spec = AlertExample.spec(webChannel("ntfy"));
    Run command = new TrialCommands(spec).send("alice", secrets(spec));

    assertThat(command.argv() + command.input().shown()).doesNotContain("canary");
    assertThat(new String(command.input().bytes(), StandardCharsets.UTF_8)).contains("canary");
  }

  @Test
  void aRejectedUrlIsExplainedWithoutItsSecret() throws Exception {
    answer = 404;
    AlertTrial trial = send(AlertExample.spec(webChannel("alive")));

    assertThat(trial.passed()).isFalse();
    assertThat(text(trial))
        .contains("alice could not send", "bob could not send", "rejected the credentials", "404")
        .containsOnlyOnce("paste the URL again")
        .doesNotContain("canary");
  }

  @Test
  void aRejectedRecipientIsNamed() throws Exception {
    mail.reply("gone@", "550 5.1.1 No such user");
    AlertTrial trial = send(mailTo("\"it@example.com, gone@example.com\""));

    assertThat(mail.accepted()).hasSize(2).allMatch(each -> each.contains("This is a test"));
    assertThat(trial.passed()).isFalse();
    assertThat(text(trial))
        .contains("gone@example.com: curl", "No such user", "check the recipient");
  }

  @Test
  void aPasswordIsNotSentToAServerWithoutEncryption() throws Exception {
    AlertTrial trial = send(mailTo("\"it@example.com\", \"user\": \"it\""));

    assertThat(text(trial)).contains("does not support encryption", "port matches the encryption");
    assertThat(mail.commands()).isNotEmpty().noneMatch(command -> command.startsWith("AUTH"));
  }

  @Test
  void aHostWithoutCurlGetsTheCommandAndTheOtherStillSends() throws Exception {
    onBob = script -> script.replace("command -v curl", "false");
    AlertTrial trial = send(AlertExample.spec(webChannel("webhook")));

    assertThat(trial.passed()).isFalse();
    assertThat(bodies).hasSize(1);
    assertThat(text(trial))
        .contains("alice can deliver", "bob cannot send", "apt-get install curl");
  }

  @Test
  void aMinimalCurlCanCallAWebhookButNotSendMail() throws Exception {
    onBob = script -> script.replace("curl --version", "echo Protocols: http https");

    assertThat(send(AlertExample.spec(webChannel("webhook"))).passed()).isTrue();
    assertThat(text(send(mailTo("\"it@example.com\"")))).contains("curl on bob cannot send email");
  }

  @Test
  void aScriptThatCannotRunIsNotASuccess() throws Exception {
    onBob = script -> script.replace(run.toString(), run + "/missing");
    AlertTrial trial = send(AlertExample.spec(webChannel("webhook")));

    assertThat(trial.passed()).isFalse();
    assertThat(text(trial)).contains("did not complete on bob: mktemp");
  }

  private String webChannel(String field) {
    return "\"alerts\": [{\"%s\": \"http://127.0.0.1:%d/canary\"}]"
        .formatted(field, web.getAddress().getPort());
  }

  private ClusterSpec mailTo(String fields) throws Exception {
    return AlertExample.spec(
        "\"alerts\": [{\"mail\": %s, \"by\": \"127.0.0.1:%d\"}]".formatted(fields, mail.port()));
  }

  private static Map<String, Secret> secrets(ClusterSpec spec) {
    return spec.alerts().channels().stream()
        .collect(
            Collectors.toMap(
                each -> each.id(), each -> each.secretUrl().orElse(Secret.of("canary"))));
  }

  private AlertTrial send(ClusterSpec spec) throws Exception {
    return AlertTrial.send(
        spec,
        Map.of(
            "alice", new TrialHost("alice", run, UnaryOperator.identity()),
            "bob", new TrialHost("bob", run, onBob)),
        secrets(spec));
  }

  private static String text(AlertTrial trial) {
    return trial.messages().stream()
        .map(Texts.in(Locale.ENGLISH)::format)
        .collect(Collectors.joining("\n"));
  }
}
