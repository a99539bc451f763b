package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpServer;
import futago.spec.AlertWay;
import futago.spec.ClusterSpec;
import jakarta.mail.internet.MimeMessage;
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

/// The nodes' program and the real curl, against a mail server and a web server on this computer.
@Tag("slow")
class SendingTest {
  private static final String HOSTILE =
      "\"a\\\" <!channel> @all <b>&amp; [x](y) *z* `id` $(id) {1} %s 双子 =?x?";
  private static final String PATH = "/T0/canary\"[1-2]\\?k={a,b}";

  @TempDir private Path directory;
  private final GreenMail mail = new GreenMail(new ServerSetup(0, "127.0.0.1", "smtp"));
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private volatile int answer = 200;
  private HttpServer web;
  private AlertNode alice;
  private AlertWay way;

  @BeforeEach
  void servers() throws Exception {
    Files.writeString(directory.resolve("now"), "1800000000");
    web = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    web.createContext(
        "/T0/canary",
        exchange -> {
          if (answer == 200) {
            bodies.add(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          }
          exchange.sendResponseHeaders(answer, -1);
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
    alice.run("send", way.id(), "0");
    assertThat(mail.getReceivedMessages()).hasSize(2);
    MimeMessage got = mail.getReceivedMessages()[0];
    assertThat(got.getSubject()).startsWith("pgha: " + HOSTILE + "  Bcc: other@example.com .");
    assertThat(got.getHeader("Bcc")).isNull();
    assertThat(got.getContentType()).startsWith("text/plain");
    assertThat(got.getContent().toString()).contains(HOSTILE, "To do today", "From alice");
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
        "discord | /content | @\u200ball \\<b\\>&amp; \\[x\\](y) \\*z\\* \\`id\\`",
      })
  void andInAChat(String kind, String place, String text) throws Exception {
    has(
        "\"webhook\": \"" + server() + "/...\", \"kind\": \"" + kind + "\"",
        server() + "/T0/canary?k=[1-2]");
    tell(HOSTILE + "\u001b[2J");
    alice.run("send", way.id(), "0");
    JsonNode got = new JsonMapper().readTree(bodies.getFirst());
    assertThat(got.at(place).asString()).contains(text).doesNotContain("\u001b");
  }

  @Test
  void whatWaitsOutlivesABootAndComesInItsOrderOnce() throws Exception {
    has("\"ntfy\": \"" + server() + "/...\"", server() + "/T0/canary");
    answer = 503;
    tell("first");
    alice.run("send", way.id(), "1");
    Files.writeString(directory.resolve("now"), "1800003600");
    tell("second");
    alice.run("send", way.id(), "6");
    assertThat(alice.run("state")).contains("fails\t1800000000\talerts.cause.refused\tcurl 0, 503");
    alice.dies();
    answer = 200;
    alice.run("send", way.id(), "7");
    assertThat(bodies).isEmpty();
    alice.run("send", way.id(), "12");
    alice.dies();
    alice.run("send", way.id(), "18");
    assertThat(bodies).map(body -> body.split(" ", 2)[0]).containsExactly("first", "second");
    assertThat(alice.run("state")).contains("\tworks");
  }

  @Test
  void aTestNamesTheCauseAndNoSecret() throws Exception {
    has("\"webhook\": \"" + server() + "/...\"", server() + "/T0/canary-gone");
    alice.define(
        "curl() { echo \"$@\" >\"$here/argv\"; env >>\"$here/argv\"; command curl \"$@\"; }");
    answer = 404;
    var result = alice.call("", "test");
    assertThat(result.status()).isOne();
    assertThat(result.error()).contains("refuses the login or the address (curl 0, 404)");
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
    assertThat(alice.call("", "test").error()).contains("offers no encryption");
    assertThat(mail.getReceivedMessages()).isEmpty();
  }

  @Test
  void aSignOfLifeComesOnlyFromADatabaseThatServes() throws Exception {
    has("\"alive\": \"" + server() + "/...\"", server() + "/T0/canary");
    alice.run("send", way.id(), "0");
    assertThat(bodies).isEmpty();
    alice.write("run/futago-alert/serves", "");
    alice.run("send", way.id(), "11");
    alice.run("send", way.id(), "12");
    assertThat(bodies).hasSize(1);
  }

  private String server() {
    return "http://127.0.0.1:" + web.getAddress().getPort();
  }

  private void has(String entry, String secret) throws Exception {
    ClusterSpec spec = AlertExample.spec("\"alerts\": [{" + entry + "}]");
    way = spec.alerts().ways().getFirst();
    alice = new AlertNode(directory, "alice").install(spec);
    String line = secret.isEmpty() ? "" : way.id() + " " + secret + "\n";
    assertThat(alice.call(line + "end .1\n", "secrets")).isEqualTo(new AlertNode.Result(0, "", ""));
  }

  /// As a resource of that name that has been blocked for a minute.
  private void tell(String name) throws Exception {
    alice.write("name", name);
    alice.run(
        "call",
        "eval",
        """
        declare -A ledger; read_ledger ""; count=$now dc= seen= on=alice
        speak "$(since=$((now - 60)) found service 38 cluster.finding.blocked "$(<"$here/name")")"
        """);
  }
}
