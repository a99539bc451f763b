package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Run;
import futago.command.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A node made of Linux namespaces, with its own network, host name, processes and mounts. Its init
/// process exits when its standard input closes, which kills all of the node's processes. They
/// therefore cannot outlive this object or the test JVM.
final class KernelNode implements AutoCloseable {
  private static final int DEADLINE_SECONDS = 60;

  private final String name;
  private final Process process;
  private final ProcessHandle first;

  private KernelNode(String name, Process process, ProcessHandle first) {
    this.name = name;
    this.process = process;
    this.first = first;
  }

  /// A command's exit status, standard output and standard error.
  record Result(int status, String answer, String error) {
    /// Returns standard output followed by standard error.
    String output() {
      return answer + error;
    }
  }

  /// Creates a node without a network connection.
  ///
  /// @param firstProcess an init script that sets up the node, prints `ready` and ends with `exec
  ///   cat`; its first argument is the node name
  static KernelNode named(String name, String firstProcess, String... arguments)
      throws IOException {
    return started(List.of(), name, firstProcess, arguments);
  }

  /// Creates another node that inherits this node's mounts.
  KernelNode newSibling(String other, String firstProcess) throws IOException {
    return started(
        List.of("nsenter", "--target", Long.toString(first.pid()), "--mount", "--"),
        other,
        firstProcess);
  }

  private static KernelNode started(
      List<String> from, String name, String firstProcess, String... arguments) throws IOException {
    var command = new ArrayList<>(from);
    command.addAll(List.of("unshare", "--net", "--uts", "--ipc", "--mount", "--pid"));
    command.addAll(List.of("--mount-proc", "--fork", "--kill-child"));
    command.addAll(List.of("sh", "-c", firstProcess, "node", name));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    BufferedReader said = process.inputReader(StandardCharsets.UTF_8);
    if (!"ready".equals(said.readLine())) {
      process.destroyForcibly();
      throw new IOException("no node " + name + ": are you root?");
    }
    return new KernelNode(name, process, process.children().findFirst().orElseThrow());
  }

  /// Connects two nodes with a veth pair.
  ///
  /// @param end the interface name on the first node; it is `eth0` on the other
  static void connect(KernelNode one, String end, KernelNode other)
      throws IOException, InterruptedException {
    String there = Long.toString(one.first.pid());
    String here = Long.toString(other.first.pid());
    Result made =
        runLocally(
            Run.asRoot(
                "ip", "link", "add", "eth0", "netns", here, "type", "veth", "peer", "name", end,
                "netns", there));
    assertThat(made.status()).as(made.output()).isZero();
  }

  /// Runs a command on the node.
  Result run(Run run) throws IOException, InterruptedException {
    var argv = new ArrayList<String>();
    argv.addAll(List.of("nsenter", "--target", Long.toString(first.pid())));
    argv.addAll(List.of("--mount", "--uts", "--ipc", "--net", "--pid", "--"));
    argv.addAll(Shell.argvForRoot(run));
    return runLocally(Run.asRoot(argv.toArray(String[]::new)).withInput(run.input()));
  }

  /// Runs a line of shell on the node, which must succeed.
  String sh(String script) throws IOException, InterruptedException {
    Result result = run(Run.script(script));
    assertThat(result.status()).as("%s: %s: %s", name, script, result.output()).isZero();
    return result.output();
  }

  /// Every process of the node.
  List<ProcessHandle> processes() {
    return process.descendants().toList();
  }

  /// Wraps a local command so that it runs in the node's network namespace.
  List<String> inNetwork(List<String> command) {
    var argv = new ArrayList<>(List.of("nsenter", "--target", Long.toString(first.pid()), "--net"));
    argv.add("--");
    argv.addAll(command);
    return argv;
  }

  /// Runs a command on this machine.
  static Result runLocally(Run run) throws IOException, InterruptedException {
    Path in = Files.createTempFile("futago", ".in");
    Path out = Files.createTempFile("futago", ".out");
    Path error = Files.createTempFile("futago", ".err");
    try {
      Files.write(in, run.input().bytes());
      Process process =
          new ProcessBuilder(run.argv())
              .redirectInput(in.toFile())
              .redirectError(error.toFile())
              .redirectOutput(out.toFile())
              .start();
      if (!process.waitFor(run.timeout().toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IOException("hangs: " + run.argv());
      }
      // Decode leniently, because Heartbeat dumps raw packets into its log.
      return new Result(process.exitValue(), text(out), text(error));
    } finally {
      Files.delete(in);
      Files.delete(out);
      Files.delete(error);
    }
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    List<ProcessHandle> all = processes();
    process.getOutputStream().close();
    // Wait uninterruptibly so that no process is left behind.
    process
        .onExit()
        .orTimeout(DEADLINE_SECONDS, TimeUnit.SECONDS)
        .exceptionally(_ -> kill())
        .join();
    assertThat(all).as("still running on " + name).noneMatch(ProcessHandle::isAlive);
  }

  /// Kills all of the node's processes immediately, like a power failure.
  void cutOff() throws IOException {
    first.destroyForcibly();
    close();
  }

  private Process kill() {
    first.destroyForcibly();
    return process.destroyForcibly();
  }
}
