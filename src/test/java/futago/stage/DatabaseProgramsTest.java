package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.platform.ResourceNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The `psql` and `pg_ctl` wrappers, called as Pacemaker's agent calls them. The server is an idle
/// process named `postgres`, and PostgreSQL's programs are stubs. `MonitorTest` has the real ones.
@Tag("tools")
class DatabaseProgramsTest {
  private static final String ONCE = "0";
  private static final String RECURRING = "1000";

  @TempDir private Path data;
  private Process server;

  @BeforeEach
  void startServer() throws Exception {
    Files.createDirectory(data.resolve("bin"));
    for (String path : ResourceNames.WRAPPER_FILES) {
      Files.writeString(
          data.resolve(Path.of(path).getFileName()),
          StageFixture.written(StageFixture.input(), "pacemaker.configuration", path)
              .replace("/usr/lib/postgresql/15/bin", data + "/bin")
              .replace("/var/run/postgresql", data.toString())
              .replace("HUNG_AFTER_SAMPLES=8", "HUNG_AFTER_SAMPLES=2"));
    }
    stub("psql", "exit 0");
    stub("pg_isready", "exit 0");
    stub("pg_ctl", "printf '%s\\n' \"$@\"");
    Path program = Files.copy(Path.of("/bin/sleep"), data.resolve("postgres"));
    server = new ProcessBuilder(program.toString(), "600").directory(data.toFile()).start();
    Files.writeString(data.resolve("PG_VERSION"), "15\n");
    Files.writeString(data.resolve("postmaster.pid"), server.pid() + "\n/data\n");
  }

  @AfterEach
  void stopServer() {
    server.destroyForcibly();
  }

  @Test
  void onlyARecurringMonitorStaysForTheNextRun() throws Exception {
    assertThat(status(monitor(RECURRING))).isZero();
    assertThat(data.resolve("futago-steady")).exists();

    assertThat(status(monitor(ONCE))).isZero();
    assertThat(data.resolve("futago-steady")).doesNotExist();
  }

  @Test
  void aServerThatDiesFailsTheMonitor() throws Exception {
    pretendThatARunHasJustEnded();
    Process monitor = monitor(RECURRING);

    server.destroyForcibly();

    assertFails(monitor, "PostgreSQL has died");
  }

  @Test
  void aServerThatWasStoppedHasNotFailed() throws Exception {
    pretendThatARunHasJustEnded();
    stub("psql", "rm postmaster.pid; kill " + server.pid());

    assertThat(status(monitor(RECURRING))).isZero();
  }

  @Test
  void aRejectedQueryFailsTheMonitor() throws Exception {
    stub("psql", "echo 'FATAL: could not open file' >&2; exit 2");

    assertFails(monitor(RECURRING), "could not open file");
  }

  @Test
  void aSmartShutdownIsNoRecovery() throws Exception {
    stub("psql", "echo 'FATAL: the database system is shutting down' >&2; exit 2");
    stub("pg_isready", "exit 1");
    Files.writeString(data.resolve("postmaster.pid"), server.pid() + "\n/data\nstopping\n");

    assertFails(monitor(RECURRING), "shutting down");
  }

  @Test
  void aServerThatIsOutOfConnectionsHasNotFailed() throws Exception {
    stub("psql", "echo 'FATAL: sorry, too many clients already' >&2; exit 2");

    assertThat(status(monitor(RECURRING))).isZero();
  }

  @Test
  void aHungServerFailsTheMonitorAndIsKilledWithoutAShutdown() throws Exception {
    stub("psql", "exec sleep 600");

    assertFails(monitor(RECURRING), "PostgreSQL is hung");
    assertThat(server.isAlive()).as("the monitor itself kills nothing").isTrue();

    assertThat(control("stop", "-m", "fast")).isEmpty();
    assertThat(server.waitFor(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void aStopThatMakesNoProgressEscalatesToSigkill() throws Exception {
    stub("pg_ctl", "exit 1");

    control("stop", "-m", "fast");

    assertThat(server.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(server.exitValue()).isEqualTo(128 + 9);
  }

  /// `pg_ctl` obeys the last of `-W` and `-w`.
  @Test
  void aStartEndsLeftoverSessionsAndWaitsForTheServer() throws Exception {
    assertThat(control("-o", "-c config_file=/a b", "-W", "start"))
        .containsExactly("-o", "-c config_file=/a b", "-W", "start", "-w", "-t", "3500");
    assertThat(server.waitFor(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void otherCommandsPassUnchanged() throws Exception {
    assertThat(control("-D", "/data", "reload")).containsExactly("-D", "/data", "reload");
    assertThat(server.isAlive()).isTrue();
  }

  /// The mark holds an uptime. One in the future stays recent, however slowly the test runs.
  private void pretendThatARunHasJustEnded() throws IOException {
    Files.writeString(data.resolve("futago-steady"), Integer.MAX_VALUE + "\n");
  }

  private void stub(String program, String script) throws IOException {
    Path file = Files.writeString(data.resolve("bin/" + program), "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private Process monitor(String interval) throws IOException {
    ProcessBuilder command = wrapper("psql");
    command.environment().put("OCF_RESKEY_CRM_meta_interval", interval);
    return command.start();
  }

  /// Returns the arguments that PostgreSQL's own `pg_ctl` received.
  private List<String> control(String... arguments) throws Exception {
    Path output = data.resolve("output");
    assertThat(status(wrapper("pg_ctl", arguments).redirectOutput(output.toFile()).start()))
        .isZero();
    return Files.readAllLines(output);
  }

  private ProcessBuilder wrapper(String name, String... arguments) {
    var command = new ArrayList<>(List.of("bash", data.resolve(name).toString()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .directory(data.toFile())
        .redirectError(data.resolve("errors").toFile());
  }

  private void assertFails(Process monitor, String reason) throws InterruptedException {
    assertThat(status(monitor)).isEqualTo(2);
    assertThat(data.resolve("errors")).content().contains(reason);
  }

  private static int status(Process process) throws InterruptedException {
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    return process.exitValue();
  }
}
