package futago.stage.alert;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import futago.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `futago-alert` and the real curl against a misbehaving mail server.
@Tag("slow")
class MailDeliveryTest {
  @TempDir private Path directory;
  private ScriptedMailServer server;
  private AlertNode alice;
  private long now = 1_800_000_000;

  @BeforeEach
  void mailServer() throws IOException {
    server = new ScriptedMailServer();
    pass(0);
  }

  @AfterEach
  void stopServer() throws IOException {
    server.close();
  }

  @Test
  void aRejectedRecipientIsNamedAndBlocksNoOther() throws Exception {
    install("\"mail\": \"gone@example.com, it@example.com\"");
    server.reply("gone@", "550 5.1.1 No such user");
    send("first");
    send("second");

    assertThat(server.accepted())
        .map(mail -> mail.split("\r", 2)[0])
        .containsExactly("it@example.com first", "it@example.com second");
    assertThat(alice.run("print_state"))
        .contains("gone@example.com: curl 55, 550: 550 5.1.1 No such user");
    assertThat(alice.run("delivery_state")).isEqualTo("works\n");
  }

  @Test
  void aMailThatIsRefusedDoesNotBlockTheNext() throws Exception {
    install("\"mail\": \"it@example.com\"");
    server.reply("spam", "554 5.7.1 Rejected by the content filter");
    send("spam");
    send("The database is down");
    assertThat(server.accepted()).singleElement().asString().contains("The database is down");

    assertThat(alice.call("", "send_queue \"${QUEUES[0]}\"").error())
        .contains("Discarded a message", "content filter");
    assertThat(alice.run("ls outbox; print_state")).startsWith("way").contains("\tworks");
  }

  @Test
  void mailBypassesAProxyAndGreetsWithAnAddressLiteral() throws Exception {
    install("\"mail\": \"it@example.com\"");
    alice.write(".curlrc", "proxy = http://127.0.0.1:" + server.port());
    send("first");

    assertThat(server.commands().getFirst()).isEqualTo("EHLO [192.168.137.101]");
    assertThat(server.accepted()).hasSize(1);
  }

  /// The test server has no TLS, so the curl wrapper drops `--ssl-reqd`.
  @Test
  void theLoginUsesOnlyMethodsThatWorkWithAPassword() throws Exception {
    install("\"mail\": \"it@example.com\", \"user\": \"it@example.com\"");
    alice.define("curl() { command curl \"${@/#--ssl-reqd/--silent}\"; }");
    server.reply("EHLO", "250-test\r\n250 AUTH GSSAPI NTLM CRAM-MD5 LOGIN");
    server.reply("AUTH LOGIN", "535 5.7.139 Basic authentication is disabled for canary-password");

    AlertNode.Result result = alice.call("", "test_channels");

    assertThat(server.commands())
        .filteredOn(command -> command.startsWith("AUTH"))
        .containsExactly("AUTH LOGIN");
    assertThat(result.error())
        .contains("No password will work", "535 5.7.139 Basic authentication is disabled");
    assertThat(result.toString()).doesNotContain("canary");
  }

  @Test
  void anIdleChannelIsProbedDailyAndGetsAMailAfterFiveWeeks() throws Exception {
    install("\"mail\": \"it@example.com\"");
    send("first");
    pass(86_400);
    sendWaiting();
    assertThat(server.commands()).contains("NOOP");
    assertThat(server.accepted()).hasSize(1);

    pass(34 * 86_400);
    sendWaiting();
    sendWaiting();
    assertThat(server.accepted()).hasSize(2).last().asString().contains("Routine test");

    server.close();
    pass(86_400);
    sendWaiting();
    assertThat(alice.run("print_state")).contains("\tfails\t" + now);
  }

  private void install(String entry) throws Exception {
    ClusterSpec spec =
        AlertExample.spec(
            "\"alerts\": [{%s, \"by\": \"127.0.0.1:%d\"}]".formatted(entry, server.port()));
    alice = new AlertNode(directory, "alice").install(spec);
    alice.write(
        "etc/futago-alert/" + spec.alerts().channels().getFirst().id(), "canary-password\n");
  }

  private void send(String text) throws Exception {
    alice.run("post_to_people 30 " + Shell.quote(text));
    sendWaiting();
  }

  private void sendWaiting() throws Exception {
    alice.run("for queue in \"${QUEUES[@]}\"; do send_queue \"$queue\"; done");
  }

  private void pass(long seconds) throws IOException {
    now += seconds;
    Files.writeString(directory.resolve("now"), Long.toString(now));
  }
}
