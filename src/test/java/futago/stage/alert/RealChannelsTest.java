package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import futago.spec.ClusterSpec;
import futago.stage.IsolatedHost;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests `futago-alert` with a real ntfy server, and with OpenSMTPD over implicit TLS.
@Tag("integrations")
class RealChannelsTest {
  private static final String PASSWORD = "canary \"a\\b:c";
  private static final String ALERT = "データベースが停止しています。";
  private static final long DAY = 86_400;

  @TempDir private Path directory;
  private IsolatedHost host;
  private AlertNode alice;
  private long now = 1_800_000_000;

  @BeforeEach
  void startHost() throws Exception {
    host = IsolatedHost.debian13(directory);
    alice = new AlertNode(directory, "alice", host.commandPrefix());
    Files.writeString(directory.resolve("now"), Long.toString(now));
  }

  @AfterEach
  void stopHost() throws Exception {
    host.close();
  }

  @Test
  void ntfyGetsALongAlertAndTheProbeNoticesARevokedToken() throws Exception {
    String token = host.startServer("ntfy");
    useNtfy("servers.test", token);
    post(ALERT.repeat(200));
    assertThat(ntfyMessages())
        .singleElement()
        .satisfies(message -> {
          assertThat(message.path("title").asString()).isEqualTo("pgha");
          assertThat(message.path("message").asString()).startsWith(ALERT);
        });

    // The token may not read the topic, which is no fault.
    assertThat(stateAfter(DAY)).contains("\tworks");
    assertThat(ntfyMessages()).hasSize(1);

    host.script("ntfy token remove cluster \"$1\"", token);
    assertThat(stateAfter(DAY)).contains("\tfails", "alerts.cause.login").doesNotContain(token);
    assertThat(testError()).contains("rejected the credentials", "401").doesNotContain(token);
  }

  @Test
  void ntfyUnderAnotherNameGetsNothing() throws Exception {
    useNtfy("other.test", host.startServer("ntfy"));

    assertThat(testError()).contains("certificate");
    assertThat(ntfyMessages()).isEmpty();
  }

  @Test
  void smtpsGetsAnAlertAndTheProbeNoticesAChangedPassword() throws Exception {
    host.startServer("smtps", PASSWORD);
    useSmtps("servers.test");
    post(ALERT);
    String mailbox =
        host.script(
            "timeout 50 sh -c 'until [ -s $0 ] && [ ! -e $0.lock ]; do sleep 0.1; done; cat $0'"
                + " /var/mail/nobody");
    var mail =
        new MimeMessage(null, new ByteArrayInputStream(mailbox.getBytes(StandardCharsets.UTF_8)));
    assertThat(mail.getSubject()).isEqualTo("pgha: " + ALERT);
    assertThat(mail.getContent().toString()).contains(ALERT, "Sent by alice");
    assertThat(stateAfter(DAY)).contains("\tworks");

    host.script("echo \"it $(smtpctl encrypt new)\" >/etc/smtpd.users; smtpctl update table users");
    assertThat(stateAfter(DAY)).contains("\tfails", "alerts.cause.login");
    assertThat(testError()).contains("rejected the credentials").doesNotContain("canary");
  }

  @Test
  void smtpsUnderAnotherNameGetsNoPassword() throws Exception {
    host.startServer("smtps", PASSWORD);
    useSmtps("other.test");

    assertThat(testError()).contains("certificate");
    assertThat(host.script("cat /var/log/smtps.log"))
        .contains("smtp connected")
        .doesNotContain("authentication");
  }

  private void useNtfy(String server, String token) throws Exception {
    use(
        "\"ntfy\": \"https://%s/...\"".formatted(server),
        "https://:%s@%s/alerts".formatted(token, server));
  }

  private void useSmtps(String server) throws Exception {
    use(
        "\"mail\": \"it@example.com\", \"user\": \"it\", \"by\": \"smtps://%s\"".formatted(server),
        PASSWORD);
  }

  private void use(String entry, String secret) throws Exception {
    ClusterSpec spec = AlertExample.spec("\"alerts\": [{" + entry + "}]");
    String secrets = spec.alerts().channels().getFirst().id() + " " + secret + "\nend .1\n";
    assertThat(alice.install(spec).call(secrets, "store_secrets").status()).isZero();
  }

  private void post(String text) throws Exception {
    alice.run("post_to_people 30 " + Shell.quote(text));
    assertThat(stateAfter(0)).contains("\tworks");
  }

  /// Lets time pass, sends whatever is due, and returns the state of the channel.
  private String stateAfter(long seconds) throws Exception {
    now += seconds;
    Files.writeString(directory.resolve("now"), Long.toString(now));
    return alice.run("send_queue \"${QUEUES[0]}\"; print_state");
  }

  private String testError() throws Exception {
    return alice.call("", "test_channels").error();
  }

  private List<JsonNode> ntfyMessages() {
    return host.script("curl -fsS -m 60 'https://servers.test/alerts/json?poll=1'")
        .lines()
        .map(new JsonMapper()::readTree)
        .toList();
  }
}
