package futago.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.text.Message;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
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
      client.policy(
          new HostKeyPolicy() {
            @Override
            public boolean accepts(UnknownHostKey key) {
              return false;
            }

            @Override
            public boolean replaces(ChangedHostKey key) {
              return key.isConfirmedBy(TestKeys.published(ED25519).fingerprint());
            }
          });
      client.connect(server).close();
      client.policy(HostKeyPolicy.refuse()).connect(server).close();
      assertThat(Files.readString(client.knownHosts()))
          .doesNotContain(TestKeys.published(OTHER).base64());
    }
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
