package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpServer;
import futago.spec.AlertChannel;
import futago.spec.ClusterSpec;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests `futago-alert` and the real curl against a local mail server and web server.
@Tag("slow")
class SendingTest {
  private static final String HOSTILE =
      "\"a\\\" <!channel> @all <b>&amp; [x](y) *z* `id` $(id) {1} %s 双子 =?x?";
  private static final String PATH = "/T0/canary\"[1-2]\\?k={a,b}";

  @TempDir private Path directory;
  private final GreenMail mail = new GreenMail(new ServerSetup(0, "127.0.0.1", "smtp"));
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private volatile int answer = 200;
  private volatile String reply = "";
  private long now = 1_800_000_000;
  private HttpServer web;
  private AlertNode alice;
  private AlertChannel way;

  @BeforeEach
  void servers() throws Exception {
    Files.writeString(directory.resolve("now"), "1800000000");
    web = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    web.createContext(
        "/T0/canary",
        exchange -> {
          if (answer < 400) {
            bodies.add(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          }
          byte[] text = reply.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(answer, text.length == 0 ? -1 : text.length);
          exchange.getResponseBody().write(text);
          exchange.close();
        });
    web.start();
  }

  @AfterEach
  void end() {
    web.stop(0);
    mail.stop();
  }

  @Test
  void whatIsHostileStaysTextInAMail() throws Exception {
    mail.start();
    has(
        "\"mail\": \"it@example.com, boss@example.com\", \"by\": \"127.0.0.1:"
            + mail.getSmtp().getPort()
            + "\"",
        "");
    tell(HOSTILE + "\r\nBcc: other@example.com\n.\n");
    send();
    assertThat(mail.getReceivedMessages()).hasSize(2);
    MimeMessage got = mail.getReceivedMessages()[0];
    assertThat(got.getSubject()).startsWith("pgha: " + HOSTILE + "  Bcc: other@example.com .");
    assertThat(got.getHeader("Bcc")).isNull();
    assertThat(got.getContentType()).startsWith("text/plain");
    assertThat(got.getContent().toString()).contains(HOSTILE, "Act today", "Sent by alice");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      value = {
        "json | /text | " + HOSTILE,
        "teams | /attachments/0/content/body/0/inlines/0/text | " + HOSTILE,
        "slack | /text | &lt;!channel&gt; @all &lt;b&gt;&amp;amp;",
        "mattermost | /text | @\u200ball \\<b\\>&amp; \\[x\\](y) \\*z\\* \\`id\\`",
        "googlechat | /text | <\u200b!channel> @all <\u200bb>&amp;",
        "discord | /content | @\u200ball \\<b\\>&amp; \\[x\\](y) \\*z\\* \\`id\\`",
      })
  void andInAChat(String kind, String place, String text) throws Exception {
    has(
        "\"webhook\": \"" + server() + "/...\", \"kind\": \"" + kind + "\"",
        server() + "/T0/canary?k=[1-2]");
    tell(HOSTILE + "\u001b[2J");
    send();
    JsonNode got = new JsonMapper().readTree(bodies.getFirst());
    assertThat(got.at(place).asString()).contains(text).doesNotContain("\u001b");
  }

  @Test
  void whatWaitsOutlivesABootAndComesInItsOrderOnce() throws Exception {
    has("\"ntfy\": \"" + server() + "/...\"", server() + "/T0/canary");
    answer = 503;
    tell("first");
    send();
    pass(60);
    tell("second");
    send();
    assertThat(alice.run("print_state"))
        .contains("fails\t1800000000\talerts.cause.refused\tcurl 0, 503");

    alice.dies();
    answer = 200;
    send();
    assertThat(bodies).isEmpty();
    pass(60);
    send();
    alice.dies();
    send();
    assertThat(bodies).map(body -> body.split(" ", 2)[0]).containsExactly("first", "second");
    assertThat(alice.run("print_state")).contains("\tworks");
  }

  @Test
  void aMessageIsKeptWhileAWorkflowIsOff() throws Exception {
    has("\"ntfy\": \"" + server() + "/...\"", server() + "/T0/canary");
    answer = 400;
    reply = "{\"code\": \"WorkflowTriggerIsNotEnabled\"}";
    tell("first");
    send();
    assertThat(alice.run("print_state")).contains("WorkflowTriggerIsNotEnabled");

    answer = 200;
    pass(3600);
    send();
    assertThat(bodies).singleElement().asString().startsWith("[Delayed by 60 min] first");
  }

  @Test
  void aFailedTestIsRepeatedUntilItArrives() throws Exception {
    has("\"ntfy\": \"" + server() + "/...\"", server() + "/T0/canary");
    answer = 503;
    assertThat(alice.call("", "test_channels").status()).isOne();
    answer = 200;
    pass(60);
    send();
    assertThat(bodies).singleElement().asString().startsWith("This is a test");
    assertThat(alice.run("print_state")).contains("\tworks");
  }

  @Test
  void aReceiverThatRedirectsGetsEachMessageAndFewCopies() throws Exception {
    has("\"ntfy\": \"" + server() + "/...\"", server() + "/T0/canary");
    answer = 302;
    tell("first");
    for (int minute = 0; minute < 5; minute++) {
      send();
      pass(60);
    }
    tell("second");
    send();
    assertThat(bodies).map(body -> body.split(" ", 2)[0]).containsExactly("first", "second");
    assertThat(alice.run("print_state")).contains("alerts.cause.redirect");
  }

  @Test
  void aTestNamesTheCauseAndNoSecret() throws Exception {
    has("\"webhook\": \"" + server() + "/...\"", server() + "/T0/canary-gone");
    alice.define(
        "curl() { echo \"$@\" >\"$here/argv\"; env >>\"$here/argv\"; command curl \"$@\"; }");
    answer = 404;
    reply = "Cannot POST /T0/canary-gone";
    var result = alice.call("", "test_channels");
    assertThat(result.status()).isOne();
    assertThat(result.error())
        .contains("rejected the credentials or the URL (curl 0, 404: Cannot POST /T0/…)");
    assertThat(result + Files.readString(alice.file("argv")))
        .contains("--config")
        .doesNotContain("canary");
  }

  @Test
  void aPasswordIsNotSentInTheClear() throws Exception {
    mail.start();
    has(
        "\"mail\": \"it@example.com\", \"user\": \"it\", \"by\": \"127.0.0.1:"
            + mail.getSmtp().getPort()
            + "\"",
        PATH);
    assertThat(alice.call("", "test_channels").error()).contains("does not support encryption");
    assertThat(mail.getReceivedMessages()).isEmpty();
  }

  @Test
  void aKeepaliveForAnUnknownCheckFails() throws Exception {
    has("\"alive\": \"" + server() + "/...\"", server() + "/T0/canary");
    reply = "OK";
    assertThat(alice.call("", "test_channels").status()).isZero();
    reply = "OK (not found)";
    assertThat(alice.call("", "test_channels").error())
        .contains("rejected the credentials or the URL");
  }

  @ParameterizedTest
  @CsvSource({
    "ntfy, :tk_canary@, '', 401, fails",
    "ntfy, '', ?auth=canary, 401, fails",
    // ntfy limits the rate of failed logins.
    "ntfy, :tk_canary@, '', 429, fails",
    "ntfy, :tk_canary@, '', 200, works",
    // The token may publish, but not read.
    "ntfy, :tk_canary@, '', 403, works",
    // A proxy asks for a login only for the server's own pages.
    "ntfy, '', ?tags=a@b, 401, works",
    "webhook, it:canary@, '', 401, works",
  })
  void theDailyProbeNoticesARevokedNtfyToken(
      String kind, String login, String query, int status, String state) throws Exception {
    var requests = new CopyOnWriteArrayList<String>();
    has(
        "\"%s\": \"%s/...\"".formatted(kind, server()),
        server().replace("//", "//" + login) + "/T0/canary" + query);
    assertThat(alice.call("", "test_channels").status()).isZero();
    web.removeContext("/T0/canary");
    web.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          requests.add(path);
          exchange.sendResponseHeaders(path.equals("/T0/canary/auth") ? status : 401, -1);
          exchange.close();
        });

    pass(86_400);
    send();

    assertThat(requests).singleElement().isNotEqualTo("/T0/canary");
    assertThat(alice.run("print_state")).contains("\t" + state).doesNotContain("canary");
  }

  private void send() throws Exception {
    alice.run("for queue in \"${QUEUES[@]}\"; do send_queue \"$queue\"; done");
  }

  private void pass(long seconds) throws IOException {
    now += seconds;
    Files.writeString(directory.resolve("now"), Long.toString(now));
  }

  private String server() {
    return "http://127.0.0.1:" + web.getAddress().getPort();
  }

  private void has(String entry, String secret) throws Exception {
    ClusterSpec spec = AlertExample.spec("\"alerts\": [{" + entry + "}]");
    way = spec.alerts().channels().getFirst();
    alice = new AlertNode(directory, "alice").install(spec);
    String line = secret.isEmpty() ? "" : way.id() + " " + secret + "\n";
    assertThat(alice.call(line + "end .1\n", "store_secrets"))
        .isEqualTo(new AlertNode.Result(0, "", ""));
  }

  /// Queues an alert about a resource with that name that has been blocked for a minute.
  private void tell(String name) throws Exception {
    alice.write("name", name);
    alice.run(
        """
        own_check='' access=unknown story_lines=()
        load_findings < <(report_since cluster:management "$TODAY" $((now - 60)) cluster.finding.blocked "$(<"$here/name")")
        track_problems
        post_message
        """);
  }
}
