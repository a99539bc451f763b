package futago.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import futago.command.Run;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.text.Message;
import futago.text.Texts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests host key verification.
@Timeout(60)
class HostKeyTest {
  private static final KeyPair ED25519 = TestKeys.ed25519();
  private static final KeyPair OTHER = TestKeys.ed25519();
  private static final KeyPair RSA = TestKeys.rsa();
  private static final KeyPair USER_KEY = TestKeys.ed25519();

  @TempDir private Path home;
  private TestClient client;

  @BeforeEach
  void prepare() {
    client = new TestClient(home);
    TestKeys.save(USER_KEY, client.usualKey(), null);
  }

  @Test
  void asksAboutAnUnknownKeyAndRemembersIt() throws Exception {
    List<UnknownHostKey> questions = new ArrayList<>();
    try (TestServer server = server(ED25519)) {
      client.policy(questions::add);
      client.connect(server).close();
      client.policy(HostKeyPolicy.refuse());
      client.connect(server).close();
      assertThat(questions)
          .containsExactly(
              new UnknownHostKey(
                  "alice",
                  "127.0.0.1",
                  server.port(),
                  "ssh-ed25519",
                  TestKeys.published(ED25519).fingerprint()));
      assertThat(Files.readString(client.knownHosts()))
          .isEqualTo(
              "[127.0.0.1]:%d ssh-ed25519 %s\n"
                  .formatted(server.port(), TestKeys.published(ED25519).base64()));
    }
  }

  /// Uses the output of `vagrant ssh-config`. If host key checking is enabled, the user is prompted
  /// only once, even though the key is not saved to a file.
  @ParameterizedTest
  @CsvSource({"no, 0", "ask, 1"})
  void goesByTheSettingsOfThrowAwayMachines(String checking, int questions) throws Exception {
    var asked = new ArrayList<UnknownHostKey>();
    client
        .policy(asked::add)
        .config(
            """
            Host default
              HostName 127.0.0.1
              UserKnownHostsFile /dev/null
              StrictHostKeyChecking %s
              PasswordAuthentication no
              IdentityFile "%s"
              IdentitiesOnly yes
              LogLevel FATAL
              PubkeyAcceptedKeyTypes +ssh-rsa
              HostKeyAlgorithms +ssh-rsa
            """
                .formatted(checking, client.usualKey()));
    try (TestServer server = server(ED25519)) {
      client.connect("default", Optional.of(server.port())).close();
    }
    assertThat(asked).hasSize(questions);
  }

  @Test
  void refusesAnUnknownKeyWhenToldSo() throws Exception {
    try (TestServer server = server(ED25519)) {
      var refusal = refusal(server);
      assertThat(refusal.kind()).isEqualTo(RemoteException.Kind.HOST_KEY_UNKNOWN);
      assertThat(refusal.userMessage().arguments())
          .contains("alice", TestKeys.published(ED25519).fingerprint());
      assertThat(client.knownHosts()).doesNotExist();
      assertThat(client.asked()).isEmpty();
    }
  }

  @Test
  void acceptingUnknownKeysDoesNotAcceptAChangedOne() throws Exception {
    try (TestServer server = server(ED25519)) {
      client.knowing(server, OTHER).policy(_ -> true);
      String before = Files.readString(client.knownHosts());
      var refusal = refusal(server);
      assertThat(refusal.kind()).isEqualTo(RemoteException.Kind.HOST_KEY_CHANGED);
      assertThat(refusal.userMessage().arguments())
          .containsExactly(
              "alice",
              "[127.0.0.1]:" + server.port(),
              "ssh-ed25519 " + TestKeys.published(OTHER).fingerprint(),
              client.knownHosts().toString(),
              "1",
              "ssh-ed25519 " + TestKeys.published(ED25519).fingerprint());
      assertThat(refusal.remedy().arguments().get(1).toString())
          .isEqualTo(
              "ssh-keygen -f %s -R '[127.0.0.1]:%d'".formatted(client.knownHosts(), server.port()));
      assertThat(Files.readString(client.knownHosts())).isEqualTo(before);
    }
  }

  @Test
  void replacesAChangedKeyThatTheUserConfirms() throws Exception {
    try (TestServer server = server(ED25519)) {
      client.knowing(server, OTHER);
      var questions = new ArrayList<ChangedHostKey>();
      client.policy(replacing(questions)).connect(server).close();
      assertThat(questions)
          .extracting(ChangedHostKey::fingerprint)
          .containsExactly(TestKeys.published(ED25519).fingerprint());
      client.policy(HostKeyPolicy.refuse()).connect(server).close();
      assertThat(Files.readString(client.knownHosts()))
          .doesNotContain(TestKeys.published(OTHER).base64());
    }
  }

  /// Returns a policy that confirms every changed key, and records it.
  private static HostKeyPolicy replacing(List<ChangedHostKey> questions) {
    return new HostKeyPolicy() {
      @Override
      public boolean accepts(UnknownHostKey key) {
        return false;
      }

      @Override
      public boolean replaces(ChangedHostKey key) {
        return questions.add(key);
      }
    };
  }

  @Test
  void aReconnectionNeverAsksAboutAChangedKey() throws Exception {
    var questions = new ArrayList<ChangedHostKey>();
    try (TestServer server = server(ED25519);
        RemoteNode node =
            client.knowing(server, ED25519).policy(replacing(questions)).connect(server)) {
      Files.delete(client.knownHosts());
      client.knowing(server, OTHER);
      server.cut();

      // The first command might still get the old connection.
      RemoteException failure;
      do {
        failure =
            catchThrowableOfType(
                RemoteException.class, () -> node.run(Run.script(":"), OutputListener.NONE));
      } while (failure != null && failure.kind() == RemoteException.Kind.CONNECTION_LOST);

      assertThat(questions).isEmpty();
      assertThat(failure).returns(RemoteException.Kind.HOST_KEY_CHANGED, RemoteException::kind);
      client.connect(server).close();
      assertThat(questions).hasSize(1);
      assertThat(node.run(Run.script(":"), OutputListener.NONE).status()).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aKeyInASystemWideFileIsRefusedWithoutAQuestion(boolean userHasItToo) throws Exception {
    var questions = new ArrayList<ChangedHostKey>();
    try (TestServer server = server(ED25519)) {
      client.knowing(server, OTHER).policy(replacing(questions));
      Path global = Files.copy(client.knownHosts(), home.resolve("ssh_known_hosts"));
      String before = Files.readString(global);
      String own = userHasItToo ? before : "";
      Files.writeString(client.knownHosts(), own);
      client.config("GlobalKnownHostsFile \"%s\"\n".formatted(global));

      var refusal = refusal(server);

      assertThat(questions).isEmpty();
      assertThat(refusal.kind()).isEqualTo(RemoteException.Kind.HOST_KEY_CHANGED);
      assertThat(english(refusal.remedy()))
          .contains("system-wide", global.toString())
          .doesNotContain("--confirm");
      assertThat(global).hasContent(before);
      assertThat(client.knownHosts()).hasContent(own);
    }
  }

  @Test
  void anotherHostInASystemWideFileIsNoObstacle() throws Exception {
    try (TestServer server = server(ED25519)) {
      String other = "nas ssh-ed25519 " + TestKeys.published(OTHER).base64();
      Path global = Files.writeString(home.resolve("ssh_known_hosts"), other);
      client.knowing(server, OTHER).policy(replacing(new ArrayList<>()));
      client.config("GlobalKnownHostsFile \"%s\"\n".formatted(global));
      client.connect(server).close();
      assertThat(global).hasContent(other);
    }
  }

  @Test
  void theRemedyNamesTheFileOfTheOfferedType() throws Exception {
    try (TestServer server = server(RSA)) {
      assertThat(english(refusal(server).remedy())).contains("ssh_host_*.pub");
      client.knowing(server, OTHER);
      assertThat(english(refusal(server).remedy())).contains("ssh_host_rsa_key.pub");
    }
  }

  private static String english(Message message) {
    return Texts.in(Locale.ENGLISH).format(message);
  }

  /// The remedy cannot be `ssh-keygen -R`, which finds nothing in a UTF-16 file.
  @Test
  void namesTheLineOfAFileThatSshDoesNotRead() throws Exception {
    try (TestServer server = server(ED25519)) {
      client.knowing(server, OTHER);
      String text = Files.readString(client.knownHosts());
      Files.writeString(client.knownHosts(), "# 変更\n" + text, StandardCharsets.UTF_16LE);
      var refusal = refusal(server);
      assertThat(refusal.kind()).isEqualTo(RemoteException.Kind.HOST_KEY_CHANGED);
      assertThat(refusal.remedy().arguments().get(1))
          .isEqualTo(Message.of("remote.host-key-line", "2", client.knownHosts().toString()));
    }
  }

  @Test
  void asksForTheTypeThatIsRecorded() throws Exception {
    try (TestServer server = server(ED25519, RSA)) {
      client.knowing(server, RSA);
      try (RemoteNode node = client.connect(server)) {
        assertThat(node.name()).isEqualTo("alice");
      }
    }
  }

  @Test
  void doesNotFallForAHostThatHidesItsRecordedType() throws Exception {
    try (TestServer server = server(ED25519)) {
      client.knowing(server, RSA).policy(_ -> true);
      assertThat(refusal(server).kind()).isEqualTo(RemoteException.Kind.HOST_KEY_CHANGED);
    }
  }

  @Test
  void refusesARevokedKey() throws Exception {
    try (TestServer server = server(ED25519)) {
      Files.createDirectories(client.knownHosts().getParent());
      client.policy(_ -> true);
      Files.writeString(
          client.knownHosts(),
          "@revoked [127.0.0.1]:%d ssh-ed25519 %s"
              .formatted(server.port(), TestKeys.published(ED25519).base64()));
      var refusal = refusal(server);
      assertThat(refusal.kind()).isEqualTo(RemoteException.Kind.HOST_KEY_CHANGED);
      assertThat(refusal.userMessage().key()).isEqualTo("remote.host-key-revoked");
    }
  }

  @Test
  void saysSoWhenTheKnownHostsCannotBeRead() throws Exception {
    try (TestServer server = server(ED25519)) {
      Files.createDirectories(client.knownHosts());
      var refusal = refusal(server);
      assertThat(refusal.userMessage().key()).isEqualTo("remote.known-hosts-unreadable");
    }
  }

  private RemoteException refusal(TestServer server) {
    return catchThrowableOfType(RemoteException.class, () -> client.connect(server));
  }

  private static TestServer server(KeyPair... hostKeys) {
    return new TestServer(hostKeys).accepting(USER_KEY.getPublic()).start();
  }
}
