package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.FileScripts;
import futago.command.LocalShell;
import futago.command.Run;
import futago.command.Shell;
import futago.remote.CommandResult;
import futago.remote.FreeLock;
import futago.remote.LocalNode;
import futago.remote.OutputListener;
import futago.remote.PassingNode;
import futago.remote.RemoteNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A host in private namespaces, without any database cluster. Needs root.
public final class IsolatedHost implements AutoCloseable {
  /// The shell is process 1. It waits in `wait`, so that it reaps the servers that have stopped.
  private static final String SET_UP =
      """
      for directory in /etc/postgresql /var/lib /var/log /run /mnt; do mount -t tmpfs -o mode=755 none $directory; done
      install -d -o postgres -g postgres /var/lib/postgresql /var/log/postgresql /run/postgresql
      ip link set lo up
      echo ready
      cat <&0 &
      wait $!
      """;

  private static final Path INTEGRATIONS =
      Path.of("src/test/resources/integrations").toAbsolutePath();

  private final Process process;
  private final LocalShell shell = new LocalShell("sh", Path.of(FileScripts.SAVE_DIRECTORY));

  /// Starts a host with this machine's programs.
  public IsolatedHost() throws IOException {
    this(List.of("bash", "-ec", SET_UP));
  }

  private IsolatedHost(List<String> init) throws IOException {
    var argv =
        new ArrayList<>(
            List.of(
                "unshare --mount --net --ipc --pid --fork --mount-proc --kill-child".split(" ")));
    argv.addAll(init);
    process = new ProcessBuilder(argv).redirectErrorStream(true).start();
    assertThat(process.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
  }

  /// Starts a Debian 13 host that sees the given directory under the same path.
  public static IsolatedHost debian13(Path shared) throws IOException {
    return new IsolatedHost(List.of("bash", INTEGRATIONS + "/debian13.sh", shared.toString()));
  }

  /// Starts a server of `server.sh` on a Debian 13 host, and returns the script's output.
  public String startServer(String... arguments) {
    var argv = new ArrayList<>(List.of("bash", INTEGRATIONS + "/server.sh"));
    argv.addAll(List.of(arguments));
    return output(Run.asRoot(argv));
  }

  /// Returns the words that make a command run on this host.
  public List<String> commandPrefix() {
    String init = Long.toString(process.children().findFirst().orElseThrow().pid());
    return List.of("nsenter", "--target", init, "--mount", "--net", "--ipc", "--pid");
  }

  /// Runs a command as a node would.
  public CommandResult run(Run run) {
    var argv = new ArrayList<>(commandPrefix());
    argv.addAll(List.of("env", "PATH=/usr/sbin:/usr/bin", "LC_ALL=C"));
    argv.addAll(Shell.argvForRoot(run));
    LocalShell.Result result = shell.run(Run.asRoot(argv), run.input().bytes());
    return new CommandResult(result.status(), result.output(), result.error());
  }

  /// Runs a command that must succeed, and returns its output.
  public String output(Run run) {
    CommandResult result = run(run);
    assertThat(result.status()).as(result.error()).isZero();
    return result.output().strip();
  }

  /// Runs a script as root.
  public String script(String text, String... arguments) {
    return output(Run.script(text, arguments));
  }

  /// Runs a statement as `postgres`, with the settings that any client gets.
  public String sql(String cluster, String database, String statement) {
    return output(
        Run.as("postgres", "psql", "--cluster", cluster, "-XAtq", "-d", database, "-c", statement));
  }

  /// Returns this host as a node for the engine.
  public RemoteNode node(String name) {
    return FreeLock.on(
        new PassingNode(new LocalNode(name, shell)) {
          @Override
          public CommandResult run(Run run, OutputListener output) {
            CommandResult result = IsolatedHost.this.run(run);
            result.output().lines().forEach(line -> output.line(OutputListener.Stream.OUT, line));
            return result;
          }
        });
  }

  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
