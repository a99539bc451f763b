package futago.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.command.FileScripts;
import futago.command.Run;
import futago.command.WriteFile;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.simulator.machine.Machine;
import futago.simulator.machine.Passwords;
import futago.simulator.machine.SimClock;
import futago.simulator.shell.Dialect;
import futago.simulator.ssh.SimulatedSshServer;
import futago.simulator.tool.StandardTools;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests Futago's SSH client against a simulated host: input, output, cancellation and power loss.
class SimulatedNodeTest {
  static final KeyPair HOST_KEY = SimulatedSshServer.newHostKey();
  static final Duration LONG = Duration.ofSeconds(60);

  @TempDir Path home;
  final Machine machine = new Machine("alice", new SimClock(Instant.now(), 1));
  SimulatedSshServer server;

  @BeforeEach
  void start() {
    StandardTools.installOn(machine, Dialect.DASH);
    machine
        .files()
        .install(
            "/etc/passwd",
            """
            root:x:0:0:root:/root:/bin/sh
            dba:x:1000:1000::/home/dba:/bin/sh
            postgres:x:26:26::/var/lib/pgsql:/bin/bash
            """);
    machine.files().install("/etc/group", "root:x:0:\ndba:x:1000:\npostgres:x:26:\n");
    var passwords = new Passwords();
    passwords.set("root", "simulated");
    passwords.set("dba", "simulated");
    machine.give(Passwords.class, passwords);
    server = SimulatedSshServer.start(machine, HOST_KEY, 0);
  }

  @AfterEach
  void stop() {
    server.close();
    machine.power(false);
  }

  TestClient client() {
    return new TestClient(home)
        .as("root")
        .with(SecretRequest.Kind.SSH_PASSWORD, "simulated")
        .knowing(server.port(), HOST_KEY);
  }

  RemoteNode connect() throws RemoteException {
    return client().connect(server.port());
  }

  static void await(String what, BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + LONG.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime()).as(what).isLessThan(deadline);
      Thread.sleep(5);
    }
  }

  boolean runs(String program) {
    return machine.processes().all().stream()
        .anyMatch(process -> process.argv().getFirst().equals(program));
  }

  static void takePort(int port) throws IOException {
    try (var socket = new ServerSocket()) {
      socket.setReuseAddress(false);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }
  }

  @Test
  void refusesAWrongPassword() {
    assertThatThrownBy(() ->
            client().with(SecretRequest.Kind.SSH_PASSWORD, "wrong").connect(server.port()).close())
        .isInstanceOf(RemoteException.class);
  }

  @Test
  void losesItsConnectionsWithThePowerAndListensAgainOnTheSamePort() throws Exception {
    int port = server.port();
    RemoteNode node = connect();
    var lost =
        Executors.newVirtualThreadPerTaskExecutor()
            .submit(() -> node.run(Run.script("sleep 1000")));
    await("the command runs", () -> runs("sleep"));

    machine.power(false);

    assertThatThrownBy(() -> lost.get(60, TimeUnit.SECONDS))
        .hasCauseInstanceOf(RemoteException.class)
        .cause()
        .satisfies(e ->
            assertThat(((RemoteException) e).kind())
                .isEqualTo(RemoteException.Kind.CONNECTION_LOST));
    await("nothing runs", () -> machine.processes().all().isEmpty());
    assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
        .isInstanceOf(ConnectException.class);
    assertThatThrownBy(this::connect).isInstanceOf(RemoteException.class);

    machine.power(true);

    assertThat(server.port()).isEqualTo(port);
    assertThat(node.run(Run.asRoot("echo", "back")).output()).isEqualTo("back\n");
    node.close();
  }

  @Test
  void keepsItsPortWhileItIsOff() throws Exception {
    int port = server.port();
    machine.power(false);
    assertThatThrownBy(() -> takePort(port)).isInstanceOf(BindException.class);
    machine.power(true);
    assertThat(server.port()).isEqualTo(port);
    server.close();
    takePort(port);
  }

  @Test
  void takesALargeInputAndGivesItBack() throws Exception {
    String text = "0123456789abcdef".repeat(5 * 1024 * 1024 / 16);
    WriteFile file = WriteFile.text("/etc/large", text);
    try (RemoteNode node = connect()) {
      assertThat(node.run(FileScripts.write(file)).output()).isEqualTo("changed\n");
      assertThat(machine.files().text("/etc/large")).contains(text);

      CommandResult result = node.run(Run.script("wc -c < /etc/large; cat /etc/large | tail -c 3"));
      assertThat(result.output()).isEqualTo(text.length() + "\ndef");
    }
  }

  @Test
  void showsOutputWhileACommandRuns() throws Exception {
    var lines = new ArrayList<String>();
    var listener =
        new OutputListener() {
          @Override
          public void line(Stream stream, String line) {
            synchronized (lines) {
              lines.add(line);
            }
            machine.files().install("/seen/" + line, "");
          }
        };
    try (RemoteNode node = connect()) {
      // The script continues only after the client has received the previous line.
      node.run(
          Run.script(
              "for i in 1 2 3; do echo $i; while [ ! -e /seen/$i ]; do sleep 0.01; done; done"),
          listener);
    }
    assertThat(lines).containsExactly("1", "2", "3");
  }

  @Test
  void endsACommandThatIsCancelled() throws Exception {
    try (RemoteNode node = connect()) {
      Thread waiting =
          Thread.ofVirtual()
              .start(() -> {
                try {
                  node.run(
                      Run.script(
                          "trap 'echo ended > /run/trace' EXIT; trap 'exit 1' TERM;"
                              + " su - postgres -s /bin/sh -c 'sleep 1000' | cat"));
                } catch (RemoteException | InterruptedException e) {
                  Thread.currentThread().interrupt();
                }
              });
      await("the command runs", () -> runs("sleep"));

      waiting.interrupt();
      waiting.join(LONG);

      await("all its processes are gone", () -> machine.processes().all().isEmpty());
      assertThat(node.run(Run.asRoot("cat", "/run/trace")))
          .isEqualTo(new CommandResult(0, "ended\n", ""));
    }
    assertThat(machine.unknownCommands()).isEmpty();
  }

  @Test
  void letsACommandLiveWhoseConnectionIsClosed() throws Exception {
    try (RemoteNode node = connect()) {
      Thread.ofVirtual()
          .start(() -> {
            try {
              node.run(Run.script("while [ ! -e /run/go ]; do sleep 0.01; done; : > /run/went"));
            } catch (RemoteException | InterruptedException lost) {
              // Expected: the test drops the connection.
            }
          });
      await("the command runs", () -> runs("sleep"));
      server.cutConnections();
    }
    machine.files().install("/run/go", "");
    await("the command went on", () -> machine.files().exists("/run/went"));
  }
}
