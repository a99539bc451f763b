package futago.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import futago.command.Run;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.auth.WelcomeBannerPhase;
import org.apache.sshd.server.session.ServerSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// Tests SSH authentication methods and the error messages for failed logins.
@Timeout(60)
class LoginTest {
  private static final KeyPair HOST_KEY = TestKeys.ed25519();
  private static final KeyPair KEY = TestKeys.ed25519();
  private static final KeyPair RSA = TestKeys.rsa();

  @TempDir private Path home;
  private TestClient client;
  private TestServer server;

  @BeforeEach
  void prepare() {
    client = new TestClient(home);
    server = new TestServer(HOST_KEY);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @ParameterizedTest(name = "{0}; {1}: {2}")
  @CsvFileSource(resources = "/ssh/logins.csv", delimiter = '|')
  void comesToThis(String takes, String has, String outcome, String asked, int tries)
      throws Exception {
    for (String each : takes.split(", ", -1)) {
      serverTakes(each.split(" ", 3));
    }
    for (String each : has.split(", ", -1)) {
      personHas(each);
    }

    if (outcome.equals("in")) {
      assertLoggedIn();
    } else {
      var refusal = refusal();
      assertThat(refusal.userMessage().key()).isEqualTo(outcome);
      assertThat(refusal.kind()).isEqualTo(RemoteException.Kind.AUTHENTICATION_FAILED);
      assertThat(
              refusal.userMessage().arguments().toString() + refusal.remedy().arguments() + refusal)
          .doesNotContain("wrong-secret");
    }
    assertThat(server.passwordTries()).isEqualTo(tries);
    assertThat(client.asked())
        .isEqualTo(
            switch (asked) {
              case "Code" -> List.of(request("SSH_PASSWORD", login(), asked));
              case "SSH_PASSWORD" -> List.of(request(asked, login(), ""));
              case "KEY_PASSPHRASE" -> List.of(request(asked, login(), closedKey().toString()));
              default -> List.of();
            });
  }

  private void serverTakes(String... what) {
    switch (what[0]) {
      case "then" -> {
        String second = what[1].equals("dialog") ? "keyboard-interactive" : "password";
        server.set(s -> CoreModuleProperties.AUTH_METHODS.set(s, "publickey," + second));
        serverTakes((what[1] + " " + what[2]).split(" ", 3));
      }
      case "password" ->
          server.acceptingPassword((user, said) -> user.equals("tester") && said.equals(what[1]));
      case "dialog" -> server.asking(what[1] + " ", (_, said) -> said.equals(what[2]));
      default -> server.accepting((what[0].equals("rsa") ? RSA : KEY).getPublic());
    }
  }

  private void personHas(String what) throws IOException {
    switch (what) {
      case "key" -> TestKeys.save(KEY, client.usualKey(), null);
      case "rsa key" -> TestKeys.save(RSA, home.resolve(".ssh/id_rsa"), null);
      case "closed key" -> client.identity(TestKeys.save(KEY, closedKey(), "open sesame"));
      case "unwanted closed key" -> TestKeys.save(KEY, client.usualKey(), "open sesame");
      case "text for a key" ->
          client.identity(Files.writeString(home.resolve("note"), "not a key\n"));
      case "missing key" -> client.identity(home.resolve("missing"));
      case "dead agent" -> client.agent(home.resolve("no-such-socket"));
      default -> {
        String[] words = what.split(" ", 2);
        client.with(
            words[0].equals("password")
                ? SecretRequest.Kind.SSH_PASSWORD
                : SecretRequest.Kind.KEY_PASSPHRASE,
            words[1]);
      }
    }
  }

  private Path closedKey() {
    return home.resolve("keys/closed");
  }

  private String login() {
    return "tester@[127.0.0.1]:" + server.port();
  }

  private static SecretRequest request(String kind, String login, String file) {
    return new SecretRequest(SecretRequest.Kind.valueOf(kind), "alice", login, file);
  }

  @Test
  void tellsThatAPasswordWouldHelp() {
    server.acceptingPassword((_, _) -> true);
    TestKeys.save(KEY, client.usualKey(), null);
    var refusal = refusal();
    assertThat(refusal.userMessage().key()).isEqualTo("remote.password-missing");
    assertThat(refusal.userMessage().arguments().get(2).toString())
        .isEqualTo(client.usualKey().toString());
  }

  @Test
  void showsWhyABootingHostRefusesTheLogin() {
    String reason = "System is booting up. Unprivileged users are not permitted to log in yet.";
    server.set(sshd ->
        sshd.setPublickeyAuthenticator((_, _, session) -> {
          sendBanner(session, reason + "\n");
          return false;
        }));
    TestKeys.save(KEY, client.usualKey(), null);

    RemoteException refusal = refusal();

    assertThat(refusal.userMessage().key()).isEqualTo("remote.refused-by-host");
    assertThat(refusal.userMessage().arguments()).contains(reason);
    assertThat(refusal.kind()).isEqualTo(RemoteException.Kind.UNREACHABLE);
  }

  @Test
  void aGreetingIsNoReasonForARefusal() {
    server.set(sshd -> CoreModuleProperties.WELCOME_BANNER.set(sshd, "Authorized use only."));
    server.set(sshd ->
        CoreModuleProperties.WELCOME_BANNER_PHASE.set(sshd, WelcomeBannerPhase.FIRST_REQUEST));
    TestKeys.save(KEY, client.usualKey(), null);

    assertThat(refusal().userMessage().key()).isEqualTo("remote.key-refused");
  }

  private static void sendBanner(ServerSession session, String text) {
    Buffer packet = session.createBuffer(SshConstants.SSH_MSG_USERAUTH_BANNER);
    packet.putString(text);
    packet.putString("");
    try {
      session.writePacket(packet);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void logsInThroughTheAgent() throws Exception {
    server.accepting(RSA.getPublic());
    try (var agent = new TestAgent(home.resolve("agent"), KEY, RSA)) {
      client.agent(agent.socket());
      assertLoggedIn();
      assertThat(agent.signatures()).as("only for the key that is wanted").isEqualTo(1);
    }
  }

  @Test
  void letsTheAgentOpenAKeyWithAPassphrase() throws Exception {
    server.accepting(KEY.getPublic());
    client.identity(TestKeys.save(KEY, home.resolve("keys/closed"), "open sesame"));
    try (var agent = new TestAgent(home.resolve("agent"), TestKeys.ed25519(), KEY)) {
      client.agent(agent.socket());
      assertLoggedIn();
    }
    assertThat(client.asked()).isEmpty();
  }

  @Test
  void findsTheAgentsKeyByThePublicHalfAlone() throws Exception {
    server.accepting(KEY.getPublic());
    SshPublicKey half = TestKeys.published(KEY);
    Files.writeString(home.resolve("work.pub"), half.type() + " " + half.base64() + " me@work\n");
    client.identity(home.resolve("work"));
    try (var agent = new TestAgent(home.resolve("agent"), TestKeys.ed25519(), KEY)) {
      client.agent(agent.socket());
      assertLoggedIn();
    }
  }

  private void assertLoggedIn() throws Exception {
    server.start();
    client.knowing(server, HOST_KEY);
    try (RemoteNode node = client.connect(server)) {
      assertThat(node.run(Run.asRoot("echo", "in")).output()).isEqualTo("in\n");
    }
  }

  private RemoteException refusal() {
    if (server.port() <= 0) {
      server.start();
      client.knowing(server, HOST_KEY);
    }
    return catchThrowableOfType(RemoteException.class, () -> client.connect(server));
  }
}
