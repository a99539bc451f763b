package futago.cli;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.context.ExitStatus;
import futago.command.Secret;
import futago.local.Folders;
import futago.remote.ssh.SshConnector;
import futago.remote.ssh.SshFiles;
import futago.simulator.SimulatedCluster;
import futago.spec.PlatformName;
import futago.spec.SpecWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the debug log and `--debug` end to end.
class DebugLogTest {
  @TempDir private Path home;
  private TestCli cli;
  private Path state;
  private Path log;

  @BeforeEach
  void createCli() {
    cli = new TestCli(home);
    state = new Folders(cli.environment, home).state();
    log = state.resolve("debug.0.log");
  }

  private void connectingThrowsAnError() {
    cli.connector =
        (_, _, _) -> {
          Secret.of("hunter2!");
          throw new LinkageError("outer hunter2!", new IOException("inner\n2030-01-01 forged"));
        };
  }

  @Test
  void anInternalErrorIsLoggedWithCausesAndVersions() throws IOException {
    connectingThrowsAnError();
    TestCli.Result result = cli.run("check", cli.example());
    assertThat(result.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(result.err()).hasLineCount(1).contains("outer ********", log.toString());
    assertThat(log)
        .content()
        .startsWith("=== Futago ")
        .contains(System.getProperty("os.name"), "Java " + Runtime.version())
        .contains("LinkageError: outer ********", "at futago.cli.DebugLogTest")
        .contains("Caused by: java.io.IOException: inner\\n2030-01-01 forged");
  }

  @Test
  void theTraceGoesToStandardErrorIfTheLogIsUnwritable() throws IOException {
    Files.createDirectories(state.getParent());
    Files.createFile(state);
    TestCli.Result debugged = cli.run("init", "--debug");
    assertThat(debugged.status()).isZero();
    assertThat(debugged.err()).contains("Cannot write the debug log");

    connectingThrowsAnError();
    assertThat(cli.run("check", cli.example()).err())
        .contains("outer ********", "at futago.cli.DebugLogTest", "Caused by", "cannot be written")
        .doesNotContain("hunter2");
  }

  @Test
  void anUncaughtExceptionOfAnotherThreadIsLogged() {
    cli.window =
        (_, _) -> {
          Thread thread =
              Thread.ofVirtual()
                  .name("worker")
                  .start(() -> {
                    throw new IllegalStateException("in the background");
                  });
          join(thread);
          return Optional.empty();
        };
    TestCli.Result result = cli.run();
    assertThat(result.status()).isZero();
    assertThat(result.err()).contains("in the background", log.toString());
    assertThat(log).content().contains("[worker] Internal error", "at futago.cli.DebugLogTest");
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void debugOnlyAddsThePathToStandardError() {
    TestCli.Result plain = cli.run("init");
    assertThat(state).doesNotExist();
    var expected = new TestCli.Result(0, plain.out(), "Debug log: " + log + "\n");
    assertThat(cli.run("--debug", "init")).isEqualTo(expected);
    assertThat(cli.run("init", "--debug")).isEqualTo(expected);
    assertThat(log).isNotEmptyFile();
  }

  @Test
  void debugAfterTheEndOfOptionsIsAnArgument() {
    assertThat(cli.run("plan", "--", "--debug").status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(state).doesNotExist();
  }

  @Test
  void debugOpensTheGuiWithOrWithoutAFile() throws IOException {
    String file = cli.example();
    var opened = new ArrayList<Optional<Path>>();
    cli.window =
        (_, named) -> {
          opened.add(named);
          return Optional.empty();
        };
    assertThat(cli.run("--debug").err()).contains(log.toString());
    assertThat(cli.run(file, "--debug").err()).contains(log.toString());
    assertThat(opened).containsExactly(Optional.empty(), Optional.of(Path.of(file)));
  }

  @Test
  void aFailedLoginIsLoggedWithoutDebug() throws Exception {
    try (var cluster = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC)) {
      Path spec =
          Files.writeString(home.resolve("c.json"), SpecWriter.write(cluster.simulation.spec()));
      var files =
          new SshFiles(
              home,
              home.resolve("config"),
              List.of(home.resolve("known_hosts")),
              Optional.empty(),
              "root");
      cli.connector = new SshConnector(files)::connect;
      cli.environment.put("FUTAGO_SSH_PASSWORD", "not the right one");

      TestCli.Result result = cli.run("check", spec.toString(), "--accept-host-keys");

      assertThat(result.status()).isEqualTo(ExitStatus.FAILED);
      assertThat(result.err()).endsWith("SSH diagnostics: " + log + "\n");
      assertThat(log)
          .content()
          .contains("alice: connecting to root@", "Server identity string", "ssh-ed25519 SHA256:")
          .contains("alice: trying authentication method password", "alice: connection failed")
          .doesNotContain("SSH_MSG_KEXINIT", "not the right one");
    }
  }
}
