package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import futago.practice.lab.Lab;
import futago.practice.lab.LabException;
import futago.practice.lab.LabHome;
import futago.practice.lab.SpareMachines;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/// Root's access to all machines of a lab, including spare ones.
final class LabMachines implements AutoCloseable {
  static final Path RESOURCES = Path.of("src/test/resources/endtoend");

  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  /// SSH waits forever for a machine that loses power in the middle of a session.
  private static final Duration TIMEOUT_IF_IT_MIGHT_BE_OFF = Duration.ofSeconds(30);

  private static final String HOLD_FILE = "/etc/systemd/system/corosync.service.d/lab-hold.conf";

  private final Lab lab;
  private final SpareMachines spares;

  /// The lab's own nodes, and the spare machines that were added.
  private final List<String> nodes;

  LabMachines(Lab lab) throws LabException {
    this.lab = lab;
    this.spares = new SpareMachines(lab, LabHome.ofUser(System.getenv()));
    this.nodes = new ArrayList<>(lab.settings().nodeNames());
  }

  /// Work on one machine.
  interface Task {
    void on(String machine) throws Exception;
  }

  private record Result(int status, String output) {}

  /// Runs a shell command that must succeed, and returns its output.
  String run(String machine, String command) throws Exception {
    return run(machine, command, Path.of("/dev/null"));
  }

  String run(String machine, String command, Path input) throws Exception {
    Result result = ssh(machine, command, input.toFile(), TIMEOUT);
    assertThat(result.status()).as("%s: %s%n%s", machine, command, result.output()).isZero();
    return result.output();
  }

  /// Runs a shell command on a machine that might be off. The result is empty if it fails.
  Optional<String> tryRun(String machine, String command) throws Exception {
    Result result = ssh(machine, command, new File("/dev/null"), TIMEOUT_IF_IT_MIGHT_BE_OFF);
    return result.status() == 0 ? Optional.of(result.output()) : Optional.empty();
  }

  /// Runs a shell command and returns its output, whatever its exit status.
  String outputOf(String machine, String command) throws Exception {
    return ssh(machine, command, new File("/dev/null"), TIMEOUT).output();
  }

  /// Waits until a shell command succeeds on a machine that might still be off. The loop runs on
  /// the machine, because frequent logins would slow it down.
  void awaitOn(String machine, String what, String command) throws Exception {
    String loop = "until { %s\n}; do ((SECONDS < 15)) || exit; sleep 1; done".formatted(command);
    await(
        machine + " " + what,
        RunningApplication.RECOVERY_TIMEOUT,
        () -> tryRun(machine, loop).isPresent());
  }

  /// Runs one of the scripts in the test resources.
  void runScript(String machine, String name, String... arguments) throws Exception {
    Stream<String> shell = Stream.of("sh", "-c", Files.readString(RESOURCES.resolve(name)), name);
    run(machine, Shell.quote(Stream.concat(shell, Stream.of(arguments)).toList()));
  }

  static void inParallel(List<String> machines, Task task) throws Exception {
    List<Callable<String>> calls =
        machines.stream()
            .<Callable<String>>map(machine ->
                () -> {
                  task.on(machine);
                  return machine;
                })
            .toList();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<String> call : threads.invokeAll(calls)) {
        call.get();
      }
    }
  }

  /// Boots a blank machine.
  SpareMachines.Addresses addSpare(String name) throws Exception {
    return addSpare(name, "eth0");
  }

  /// Boots a blank machine whose interface in the cluster network has the given name.
  SpareMachines.Addresses addSpare(String name, String interfaceName) throws Exception {
    nodes.add(name);
    return spares.add(name, interfaceName);
  }

  /// Keeps a node out of the cluster after its next boot. A fenced machine of the lab boots within
  /// seconds, so it could otherwise get the database back before its peer has been promoted.
  void holdClusterAtNextBoot(String node) throws Exception {
    String unit =
        """
        [Service]
        TimeoutStartSec=infinity
        ExecStartPre=/bin/sh -c 'while [ -e %s ]; do sleep 1; done'
        """
            .formatted(HOLD_FILE);
    run(
        node,
        "echo %s | install -D -m 644 /dev/stdin %s && sync"
            .formatted(Shell.quote(unit), HOLD_FILE));
  }

  /// Waits until a held node has booted, and lets it join the cluster.
  void releaseCluster(String node) throws Exception {
    String release = "rm -f " + HOLD_FILE + " && systemctl daemon-reload";
    await(node + " has booted", TIMEOUT, () -> tryRun(node, release).isPresent());
  }

  /// Powers off a node together with its fence device, so that the cluster cannot restart it.
  void destroy(String node) throws Exception {
    lab.stopFenceDevice(node);
    lab.powerOff(node);
  }

  /// Empty while the machine does not accept logins.
  Optional<String> bootId(String machine) throws Exception {
    return tryRun(machine, "cat /proc/sys/kernel/random/boot_id");
  }

  /// Saves the logs and status of all nodes after a failure, including the spare machines.
  void keepEvidence() throws Exception {
    new LabEvidence(lab, this::outputOf).save(nodes, LabCluster.KEPT);
  }

  private Result ssh(String machine, String command, File input, Duration timeout)
      throws IOException, InterruptedException {
    var limited = new ArrayList<>(List.of("timeout", Long.toString(timeout.toSeconds())));
    limited.addAll(spares.sshCommand(machine, command));
    Process ssh =
        new ProcessBuilder(limited).redirectErrorStream(true).redirectInput(input).start();
    String output = new String(ssh.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(ssh.waitFor(), output.strip());
  }

  @Override
  public void close() throws LabException {
    spares.close();
  }
}
