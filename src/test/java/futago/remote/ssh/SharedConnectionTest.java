package futago.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a slow or hung poll never ends the command of an operation on the same node.
@Timeout(120)
@Tag("tools")
class SharedConnectionTest {
  private static final KeyPair HOST_KEY = TestKeys.ed25519();
  private static final KeyPair USER_KEY = TestKeys.ed25519();

  @TempDir private Path home;

  @Test
  void anOperationSurvivesAPollWhoseKillHangs() throws Exception {
    // The kill script needs grep.
    Path bin = programs("grep", "while [ -d \"${0%/*}\" ]; do sleep 1; done");
    try (OpenSshServer server = sshd("SetEnv PATH=" + bin + ":/usr/bin:/bin");
        RemoteNode node = connect(server.port())) {
      Future<CommandResult> operation = begin(node);

      assertThat(failureOfPoll(node)).isEqualTo(RemoteException.Kind.DEADLINE_PASSED);

      assertThat(node.run(Run.asRoot("true")).succeeded()).isTrue();
      assertFinishes(operation);
      assertThat(logins()).isEqualTo(1);
    }
  }

  @Test
  void anOperationSurvivesAStallThatMakesThePollsReconnect() throws Exception {
    try (TestServer server = passwordServer();
        var relay = new StallingRelay(server.port())) {
      TestClient client = passwordClient(relay);
      try (RemoteNode node = client.connect(relay.port())) {
        Future<CommandResult> operation = begin(node);

        var failure =
            catchThrowableOfType(
                RemoteException.class, () -> node.run(poll(), (_, _) -> relay.stallExisting()));
        assertThat(failure.kind()).isEqualTo(RemoteException.Kind.DEADLINE_PASSED);
        Instant start = Instant.now();
        assertThat(node.run(Run.asRoot("true")).succeeded()).isTrue();
        assertThat(Duration.between(start, Instant.now())).isLessThan(Duration.ofSeconds(15));

        relay.resume();
        assertFinishes(operation);
        assertThat(client.asked()).as("prompts for the password").hasSize(1);
      }
    }
  }

  @Test
  void anOperationStillNoticesADeadNodeByItsKeepalives() throws Exception {
    try (TestServer server = passwordServer();
        var relay = new StallingRelay(server.port());
        RemoteNode node = passwordClient(relay).connect(relay.port())) {
      Instant start = Instant.now();

      var failure =
          catchThrowableOfType(
              RemoteException.class, () -> node.run(waiting(), (_, _) -> relay.stallExisting()));

      assertThat(failure.kind()).isEqualTo(RemoteException.Kind.CONNECTION_LOST);
      assertThat(Duration.between(start, Instant.now())).isLessThan(Duration.ofSeconds(75));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 10})
  void anOperationStartsWhileHungPollsHoldEverySession(int maxSessions) throws Exception {
    try (OpenSshServer server = sshd("MaxSessions " + maxSessions);
        RemoteNode node = connect(server.port())) {
      for (int i = 0; i < maxSessions; i++) {
        Future<CommandResult> _ = begin(node);
      }

      assertFinishes(begin(node));
      assertThat(logins()).isEqualTo(2);
    }
  }

  @Test
  void pollsThatSurviveTheirKillDoNotUseUpTheSessions() throws Exception {
    // The kill script finds no process, which leaves the same sessions as a failed disk does.
    Path bin = programs("grep", "exit 1");
    try (OpenSshServer server = sshd("MaxSessions 3", "SetEnv PATH=" + bin + ":/usr/bin:/bin");
        RemoteNode node = connect(server.port())) {
      Future<CommandResult> operation = begin(node);

      for (int i = 0; i < 5; i++) {
        assertThat(failureOfPoll(node)).isEqualTo(RemoteException.Kind.DEADLINE_PASSED);
      }

      assertThat(node.run(Run.asRoot("true")).succeeded()).isTrue();
      assertFinishes(operation);
    }
  }

  @Test
  void aServerWithoutSessionsIsReportedInsteadOfRedialedForever() throws Exception {
    try (OpenSshServer server = sshd("MaxSessions 0");
        RemoteNode node = connect(server.port())) {
      var refused = catchThrowableOfType(RemoteException.class, () -> node.run(Run.asRoot("true")));

      assertThat(refused.userMessage().key()).isEqualTo("remote.session-refused");
      assertThat(logins()).isEqualTo(2);
    }
  }

  /// A command that runs until the test finishes it, or has ended.
  private Run waiting() {
    return Run.script(
            "echo begun; while [ -d \"$1\" ] && [ ! -e \"$1/finish\" ]; do sleep 0.5; done",
            home.toString())
        .within(Duration.ofMinutes(2));
  }

  private Run poll() {
    return waiting().within(Duration.ofSeconds(1));
  }

  private RemoteException.Kind failureOfPoll(RemoteNode node) {
    return catchThrowableOfType(RemoteException.class, () -> node.run(poll())).kind();
  }

  private Future<CommandResult> begin(RemoteNode node) throws InterruptedException {
    var begun = new CountDownLatch(1);
    var command = new FutureTask<>(() -> node.run(waiting(), (_, _) -> begun.countDown()));
    Thread.startVirtualThread(command);
    begun.await();
    return command;
  }

  private void assertFinishes(Future<CommandResult> operation) throws Exception {
    Files.createFile(home.resolve("finish"));
    assertThat(operation.get()).isEqualTo(new CommandResult(0, "begun\n", ""));
  }

  /// Returns a directory with one program.
  private Path programs(String name, String script) throws Exception {
    Path bin = Files.createDirectory(home.resolve("bin"));
    Path program = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    return bin;
  }

  private OpenSshServer sshd(String... settings) throws Exception {
    return OpenSshServer.start(home, HOST_KEY, USER_KEY, settings);
  }

  private long logins() throws Exception {
    return Files.readAllLines(home.resolve("sshd.log")).stream()
        .filter(line -> line.startsWith("Accepted "))
        .count();
  }

  private RemoteNode connect(int port) throws Exception {
    var client = new TestClient(home).as(System.getProperty("user.name")).knowing(port, HOST_KEY);
    TestKeys.save(USER_KEY, client.usualKey(), null);
    return client.connect(port);
  }

  private static TestServer passwordServer() {
    return new TestServer(HOST_KEY).acceptingPassword((_, said) -> said.equals("secret")).start();
  }

  private TestClient passwordClient(StallingRelay relay) {
    return new TestClient(home)
        .knowing(relay.port(), HOST_KEY)
        .with(SecretRequest.Kind.SSH_PASSWORD, "secret");
  }
}
