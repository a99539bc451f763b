package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import futago.command.Secret;
import futago.operation.build.AlertTrial;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import futago.text.Texts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the real curl against servers whose status code does not tell the whole story.
@Tag("slow")
class ServerRepliesTest {
  private static final String DISABLED =
      "550 5.7.30 Basic authentication is not supported for Client Submission";
  private static final String SEND = "send_queue \"${QUEUES[0]}\"";

  @TempDir private Path directory;
  private HttpServer web;
  private ScriptedMailServer mail;

  /// `ECHO` stands for the body of the request.
  private volatile String body = "ok";

  @BeforeEach
  void servers() throws IOException {
    Files.writeString(directory.resolve("now"), "1800000000");
    mail = new ScriptedMailServer();
    web = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    web.createContext(
        "/",
        exchange -> {
          String sent =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          byte[] reply = body.replace("ECHO", sent).getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, reply.length);
          exchange.getResponseBody().write(reply);
          exchange.close();
        });
    web.start();
  }

  @AfterEach
  void stopServers() throws IOException {
    web.stop(0);
    mail.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Webhook message delivery failed with error: Microsoft Teams endpoint returned HTTP error"
            + " 400",
        "\"Microsoft Teams endpoint returned HTTP error 429 with ContextId 1\"",
        "Error: no such room",
        "invalid_token\n",
        "{\"ok\":false}",
        "{\r\n  \"request\": ECHO,\r\n  \"OK\" : false\r\n}",
        "{\"text\":\"a \\\" } \\\\\",\"success\":false}",
        "{\"error\":{\"code\":\"WorkflowTriggerIsNotEnabled\"}}",
        "{\"errors\":[\"無効\"]}",
        "[{\"status\":\"error\"}]",
        "{\"errcode\":93000,\"errmsg\":\"invalid webhook url\"}",
        "{\"code\":19001,\"msg\":\"param invalid\"}"
      })
  void anErrorInTheBodyIsAFailureAndTheAlertStaysQueued(String reply) throws Exception {
    body = reply;

    assertThat(sendAlert("webhook"))
        .contains(".000000001", "\tfails\t", "alerts.cause.refused\tcurl 0, 200: ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1",
        "",
        "ECHO",
        "Received: ECHO",
        "{\"json\":ECHO,\"previous\":{\"ok\":false,\"error\":\"x\"}}",
        "{\"ok\":true,\"warning\":\"failed\",\"error\":\"deprecated\"}",
        "{\"error\":null,\"errors\":[],\"failed\":0}",
        "{\"error\":\"\",\"errors\":{ },\"errcode\":0,\"code\":200}",
        "{\"error\":false,\"status\":\"queued\"}",
        "Errors: 0"
      })
  void anEchoOrAnEmptyErrorIsASuccess(String reply) throws Exception {
    body = reply;

    assertThat(sendAlert("webhook")).startsWith("way").contains("\tworks");
  }

  @Test
  void aPlainTextEchoIsASuccess() throws Exception {
    body = "ECHO";

    assertThat(sendAlert("ntfy")).startsWith("way").contains("\tworks");
  }

  @Test
  void aKeepalivePingCanFailInTheBodyToo() throws Exception {
    body = "{\"ok\":false,\"msg\":\"Monitor not found or not active.\"}";

    assertThat(trial(webChannel("alive"))).contains("could not send", "Monitor not found");
  }

  @Test
  void theEmptyProbeOfASlackWebhookMayBeRefusedInTheBody() throws Exception {
    body = "{\"success\":false,\"error\":\"no text\"}";
    AlertNode alice = install(webChannel("webhook").replace("}]", ", \"kind\": \"slack\"}]"));

    assertThat(alice.run("select_queue \"${QUEUES[0]}\"; probe_channel; echo $outcome"))
        .isEqualTo("accepted\n");
  }

  @Test
  void theQuotedErrorContainsNoSpellingOfTheSecret() throws Exception {
    body = "{\"error\":\"no hook \\/canary1?sig=canary2+canary3 or canary2%2bcanary3\"}";

    assertThat(trial(webChannel("webhook")))
        .contains("did not accept the message", "no hook")
        .doesNotContain("canary");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          550 5.7.30 Basic authentication is not supported for Client Submission                    | nopassword
          535 5.7.139 Authentication unsuccessful, basic authentication is disabled.                | nopassword
          535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled             | nopassword
          535 5.7.139 Authentication unsuccessful, user is locked by your security defaults policy  | nopassword
          504 5.7.4 Unrecognized authentication type                                                | nopassword
          503 5.5.1 Error: authentication not enabled                                               | nopassword
          535 5.7.0 App passwords are no longer accepted                                            | nopassword
          534-5.7.9 Application-specific password required.~534 5.7.9 Learn more                    | apppassword
          535-5.7.8 Username and Password not accepted.~535 5.7.8 /mail/?p=BadCredentials           | apppassword
          535 Basic authentication is disabled. Use an app password                                 | apppassword
          535 5.7.139 Authentication unsuccessful, the user credentials were incorrect.             | login
          535 5.7.8 Error: authentication failed: (reason unavailable)                              | login
          535 5.7.8 Authentication failed; the account is disabled after 5.7.30 attempts            | login
          """)
  void aRejectedLoginIsExplainedByItsReply(String reply, String cause) throws Exception {
    AlertNode alice = install(mailChannel("LOGIN XOAUTH2", reply.replace("~", "\r\n")));

    assertThat(alice.call("", "test_channels").output()).contains("\talerts.cause." + cause + "\t");
  }

  @ParameterizedTest
  @ValueSource(strings = {"XOAUTH2 OAUTHBEARER", "GSSAPI PLAIN-CLIENTTOKEN"})
  void aServerThatOffersNoPasswordMethodGetsNoPassword(String methods) throws Exception {
    AlertNode alice = install(mailChannel(methods, "535 unexpected"));

    assertThat(alice.call("", "test_channels").error()).contains("No password will work");
    assertThat(mail.commands()).noneMatch(command -> command.startsWith("AUTH"));
  }

  @Test
  void theWizardSaysThatNoPasswordWillWork() throws Exception {
    assertThat(trial(mailChannel("LOGIN", DISABLED)))
        .contains("disabled password login", DISABLED, "relay connector")
        .containsOnlyOnce("No password will work")
        .doesNotContain("re-enter", "rejected the credentials");
  }

  @Test
  void theAlertAboutTheChannelHasTheSameRemedyAndTheLoginIsRarelyRetried() throws Exception {
    AlertNode alice = install(mailChannel("LOGIN", DISABLED));
    alice.run("post_to_people 30 first; " + SEND);
    Files.writeString(directory.resolve("now"), "1800000700");
    alice.run(SEND);
    Files.writeString(directory.resolve("now"), "1800000800");
    alice.run(SEND);

    assertThat(mail.commands()).filteredOn(command -> command.startsWith("AUTH")).hasSize(2);
    assertThat(
            alice.run(
                """
                IFS=$TAB read -r -a line < <(check_queue "${QUEUES[0]}")
                found_severity=${line[1]} found_key=${line[3]} found_values=("${line[@]:4}")
                action_line\
                """))
        .startsWith("Act today: No password will work");
  }

  private String sendAlert(String field) throws Exception {
    return install(webChannel(field))
        .run(
            "post_to_people 30 'The backup failed. error: {\"ok\":false} Webhook message delivery"
                + " failed'; "
                + SEND
                + "; ls outbox; print_state");
  }

  private String webChannel(String field) {
    return "\"alerts\": [{\"%s\": \"http://127.0.0.1:%d/canary1?sig=canary2%%2Bcanary3\"}]"
        .formatted(field, web.getAddress().getPort());
  }

  private String mailChannel(String methods, String replyToLogin) {
    mail.reply("EHLO", "250-test\r\n250 AUTH " + methods);
    mail.reply("AUTH ", replyToLogin);
    return "\"alerts\": [{\"mail\": \"it@example.com\", \"user\": \"it\", \"by\": \"127.0.0.1:%d\"}]"
        .formatted(mail.port());
  }

  /// The mail server has no TLS, so curl does not get `--ssl-reqd`.
  private AlertNode install(String channels) throws Exception {
    ClusterSpec spec = AlertExample.spec(channels);
    AlertChannel channel = spec.alerts().channels().getFirst();
    AlertNode alice = new AlertNode(directory, "alice").install(spec);
    alice.write(
        "etc/futago-alert/" + channel.id(),
        new String(secret(channel).reveal(), StandardCharsets.UTF_8));
    alice.define("curl() { command curl \"${@/#--ssl-reqd/--silent}\"; }");
    return alice;
  }

  private String trial(String channels) throws Exception {
    ClusterSpec spec = AlertExample.spec(channels);
    AlertChannel channel = spec.alerts().channels().getFirst();
    UnaryOperator<String> withoutTls = script -> script.replace("--ssl-reqd", "");
    AlertTrial trial =
        AlertTrial.send(
            spec,
            Map.of(
                "alice", new TrialHost("alice", directory, withoutTls),
                "bob", new TrialHost("bob", directory, withoutTls)),
            Map.of(channel.id(), secret(channel)));
    assertThat(trial.passed()).isFalse();
    return trial.messages().stream()
        .map(Texts.in(Locale.ENGLISH)::format)
        .collect(Collectors.joining("\n"));
  }

  private static Secret secret(AlertChannel channel) {
    return channel.secretUrl().orElse(Secret.of("canary"));
  }
}
