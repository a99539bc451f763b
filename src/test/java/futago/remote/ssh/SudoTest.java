package futago.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import futago.command.Content;
import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// Tests privilege escalation with a fake `sudo` that behaves like sudo 1.9 but does not switch
/// users. Its messages were captured from sudo 1.9.13 with `LC_ALL=C`.
@Timeout(60)
@Tag("medium")
class SudoTest {
  private static final KeyPair HOST_KEY = TestKeys.ed25519();
  private static final KeyPair USER_KEY = TestKeys.ed25519();
  private static final String PASSWORD = "pass word'$";

  @TempDir private Path home;
  private TestClient client;
  private TestServer server;

  @BeforeEach
  void prepare() throws Exception {
    Path bin = Files.createDirectories(home.resolve("bin"));
    program(bin.resolve("sudo"), Files.readString(Path.of("src/test/resources/ssh/sudo.sh")));
    server =
        new TestServer(HOST_KEY)
            .accepting(USER_KEY.getPublic())
            .with("PATH", bin + ":" + System.getenv("PATH"))
            .with("SUDO_LOG", home.resolve("sudo.log").toString())
            .with("SUDO_PASSWORD", PASSWORD)
            .start();
    client = new TestClient(home).knowing(server, HOST_KEY).sudo();
    TestKeys.save(USER_KEY, client.usualKey(), null);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void needsNoPasswordWhereNoneIsAsked() throws Exception {
    server.with("SUDO_IS", "free");
    try (RemoteNode node = client.connect(server)) {
      Run look = Run.script("echo $SUDO_USER $LC_ALL; cat").withInput(new Content.Text("input"));
      assertThat(node.run(look).output()).isEqualTo("tester C\ninput");
    }
    assertThat(client.asked()).isEmpty();
  }

  @Test
  void keepsThePasswordOutOfTheInputAndTheLine() throws Exception {
    server.with("SUDO_IS", "asking");
    client.with(SecretRequest.Kind.SUDO_PASSWORD, PASSWORD);
    try (RemoteNode node = client.connect(server)) {
      Run look = Run.script("echo $SUDO_USER $LC_ALL; cat").withInput(new Content.Text("a\nb"));
      assertThat(node.run(look).output()).isEqualTo("tester C\na\nb");
      assertThat(node.run(Run.asRoot("cat")).output()).isEmpty();
    }
    assertThat(client.asked()).hasSize(1);
    assertThat(server.lines()).noneMatch(line -> line.contains("pass word"));
  }

  @Test
  void endsWhatRunsUnderSudo() throws Exception {
    server.with("SUDO_IS", "asking");
    client.with(SecretRequest.Kind.SUDO_PASSWORD, PASSWORD);
    try (RemoteNode node = client.connect(server)) {
      Path pid = home.resolve("pid");
      Run hanging =
          Run.script("echo $$ > \"$1\"; sleep 600; true", pid.toString())
              .within(Duration.ofSeconds(5));
      var passed = catchThrowableOfType(RemoteException.class, () -> node.run(hanging));
      assertThat(passed.kind()).isEqualTo(RemoteException.Kind.DEADLINE_PASSED);
      Processes.assertEnded(pid);
    }
  }

  @Test
  void triesAWrongPasswordOnce() throws Exception {
    server.with("SUDO_IS", "asking");
    client.with(SecretRequest.Kind.SUDO_PASSWORD, "wrong");
    assertThat(refusal()).isEqualTo("remote.sudo-password-wrong");
    assertThat(Files.readAllLines(home.resolve("sudo.log"))).hasSize(1);
  }

  @Test
  void saysWhatIsMissing() {
    server.with("SUDO_IS", "asking");
    assertThat(refusal()).isEqualTo("remote.sudo-password-missing");
    client.with(SecretRequest.Kind.SUDO_PASSWORD, PASSWORD);
    server.with("SUDO_IS", "stranger");
    assertThat(refusal()).isEqualTo("remote.sudo-not-allowed");
    server.with("SUDO_IS", "tty");
    assertThat(refusal()).isEqualTo("remote.sudo-tty");
    server.with("SUDO_IS", "greedy");
    assertThat(refusal()).isEqualTo("remote.sudo-greedy");
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/ssh/sudo.csv", delimiter = '|')
  void knowsTheWordsOfAllVersions(String words, String outcome) {
    server.with("SUDO_IS", "saying").with("SUDO_SAYS", words.replace("\\n", "\n"));
    assertThat(refusal()).isEqualTo(outcome);
  }

  @Test
  void leavesOutWhatSudoRemarks() throws Exception {
    server.with("SUDO_IS", "free").with("SUDO_REMARKS", "sudo: unable to resolve host alice");
    try (RemoteNode node = client.connect(server)) {
      assertThat(node.run(Run.script("echo it fails >&2; exit 3")))
          .isEqualTo(new CommandResult(3, "", "it fails\n"));
    }
  }

  @Test
  void searchesUsrLocalSbinFirstWhateverPathSudoSets() throws Exception {
    String restricted = home.resolve("bin") + ":/usr/bin:/bin";
    server.with("SUDO_IS", "free").with("PATH", restricted);
    try (RemoteNode node = client.connect(server)) {
      assertThat(node.run(Run.asRoot("printenv", "PATH")).output().strip())
          .startsWith("/usr/local/sbin:")
          .endsWith(":" + restricted);
    }
  }

  @Test
  void saysThatThereIsNoSudo() throws Exception {
    Path bin = Files.createDirectories(home.resolve("without-sudo"));
    program(bin.resolve("env"), "#!/bin/sh\nexec /usr/bin/env \"$@\"\n");
    server.with("PATH", bin.toString());
    assertThat(refusal()).isEqualTo("remote.sudo-missing");
  }

  @Test
  void leavesRootAlone() throws Exception {
    server.with("SUDO_IS", "tty");
    try (RemoteNode node = client.as("root").connect(server)) {
      assertThat(node.run(Run.asRoot("true")).succeeded()).isTrue();
    }
  }

  private static void program(Path file, String text) throws Exception {
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private String refusal() {
    var refusal = catchThrowableOfType(RemoteException.class, () -> client.connect(server));
    assertThat(refusal.kind()).isEqualTo(RemoteException.Kind.SUDO_REFUSED);
    return refusal.userMessage().key();
  }
}
