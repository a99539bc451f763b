package futago.practice.lab;

import futago.practice.lab.LocalCommand.Result;
import futago.text.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Powers nodes on and off.
final class NodePower {
  /// Measured boot times under emulation on two cores: 27 s on an idle host, 50 s on a busy one.
  static final Duration BOOT_TIMEOUT = Duration.ofMinutes(5);

  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(15);

  /// Long enough for a login in progress to finish, because its cryptography takes seconds under
  /// emulation.
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(45);

  private static final Duration ACTIVITY_WINDOW = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final LabFiles files;
  private final NodeStartScript start;
  private final LabNamespace namespace;
  private final SshAccess ssh;
  private final Duration bootTimeout;
  private final Consumer<Message> progress;
  private final QemuProcesses processes = new QemuProcesses(Path.of("/proc"));

  /// Creates the power control for a lab's nodes.
  ///
  /// @param bootTimeout the timeout for one boot, until SSH responds. It is doubled while the node
  ///   visibly makes progress, because a retry on a busy host would be just as slow.
  NodePower(
      LabFiles files,
      LabSettings settings,
      LabNamespace namespace,
      Duration bootTimeout,
      Consumer<Message> progress) {
    this.files = files;
    this.start = new NodeStartScript(files, settings, namespace);
    this.namespace = namespace;
    this.ssh = new SshAccess(namespace, files);
    this.bootTimeout = bootTimeout;
    this.progress = progress;
  }

  boolean isOn(LabNode node) {
    return pid(node).isPresent();
  }

  /// Powers a node off without a shutdown.
  ///
  /// @return whether the node was on
  boolean powerOff(LabNode node) throws LabException, InterruptedException {
    Optional<Long> pid = pid(node);
    if (pid.isPresent()) {
      QemuProcesses.kill(pid.get());
    }
    return pid.isPresent();
  }

  /// Kills all machines of the lab, regardless of their names.
  void powerOffAll() throws LabException, InterruptedException {
    var pids = processes.find(files.directory()).values();
    // Signal all processes first, because waiting for each in turn takes seconds.
    pids.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    for (long pid : pids) {
      QemuProcesses.kill(pid);
    }
  }

  /// Boots a node if it is off, and waits until it can run a command. If that times out, the node
  /// is power-cycled once.
  ///
  /// @throws LabException with the last lines of the console, if the node does not come up
  void powerOn(LabNode node, LabImage image, MachineType machine)
      throws LabException, InterruptedException {
    long start = System.nanoTime();
    if (isOn(node) && !namespace.hasDevice(tap(node))) {
      // Futago crashed between starting the node and attaching its taps, or the network was
      // deleted.
      powerOff(node);
    }
    if (!isOn(node)) {
      start(node, image, machine);
    }
    String lastAnswer = awaitLogin(node);
    if (!lastAnswer.isEmpty()) {
      progress.accept(Message.of("lab.node.again", node.name(), secondsSince(start)));
      powerOff(node);
      start(node, image, machine);
      lastAnswer = awaitLogin(node);
    }
    if (!lastAnswer.isEmpty()) {
      throw new LabException(
          Message.of(
              "lab.node.silent", node.name(), secondsSince(start), lastAnswer, console(node)),
          Message.of("lab.node.silent.cure", files.console(node).toString()));
    }
    progress.accept(Message.of("lab.node.up", node.name(), node.address(), secondsSince(start)));
  }

  /// Shuts a node down cleanly so that its disks are consistent. Powers it off if that times out.
  void shutDown(LabNode node) throws LabException, InterruptedException {
    if (!isOn(node)) {
      return;
    }
    progress.accept(Message.of("lab.node.shutDown", node.name()));
    long end = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
    ssh.run(node, COMMAND_TIMEOUT, "sync; systemctl poweroff");
    while (isOn(node) && System.nanoTime() < end) {
      Thread.sleep(PAUSE);
    }
    powerOff(node);
  }

  /// Whether a command can be run on the node now.
  boolean isReachable(LabNode node) throws LabException, InterruptedException {
    return ssh.run(node, COMMAND_TIMEOUT, "true").succeeded();
  }

  /// Returns the last lines of the node's console.
  String console(LabNode node) {
    try {
      return Files.exists(files.console(node))
          ? LocalCommand.tail(
              new String(Files.readAllBytes(files.console(node)), StandardCharsets.ISO_8859_1))
          : "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /// Returns the node's tap on the lab network.
  String tap(LabNode node) {
    return start.tap(node);
  }

  /// Returns the node's tap on the replication network.
  String replicationTap(LabNode node) {
    return start.replicationTap(node);
  }

  private void start(LabNode node, LabImage image, MachineType machine)
      throws LabException, InterruptedException {
    progress.accept(Message.of("lab.node.starting", node.name()));
    Long uplinkPid = processes.find(files.directory()).get(files.uplinkPid(node));
    if (uplinkPid != null && !namespace.hasDevice(start.uplinkTap(node))) {
      // The uplink process is attached to a network that has been deleted.
      QemuProcesses.kill(uplinkPid);
    }
    try {
      Resources.write(files.powerOnScript(node), start.script(node, image, machine), "rw-------");
    } catch (IOException e) {
      throw LabException.ofFile(files.powerOnScript(node), e);
    }
    LocalCommand.require(
        START_TIMEOUT, namespace.outside(List.of("sh", files.powerOnScript(node).toString())));
  }

  /// Waits until a node accepts SSH logins.
  ///
  /// @return an empty string on success, or else the error of the last attempt
  private String awaitLogin(LabNode node) throws LabException, InterruptedException {
    long end = System.nanoTime() + bootTimeout.toNanos();
    long latestEnd = end + bootTimeout.toNanos();
    String lastAnswer = "";
    while (isOn(node)
        && (System.nanoTime() < end || (System.nanoTime() < latestEnd && isMakingProgress(node)))) {
      Result result = ssh.run(node, LOGIN_TIMEOUT, "true");
      if (result.succeeded()) {
        return "";
      }
      lastAnswer = result.output();
      Thread.sleep(PAUSE);
    }
    return isOn(node) ? "ssh: " + lastAnswer : "its process ended";
  }

  /// Whether the node has recently written to its disk or console.
  private boolean isMakingProgress(LabNode node) {
    try {
      FileTime lately = FileTime.from(Instant.now().minus(ACTIVITY_WINDOW));
      return Files.getLastModifiedTime(files.rootDisk(node)).compareTo(lately) > 0
          || Files.getLastModifiedTime(files.console(node)).compareTo(lately) > 0;
    } catch (IOException e) {
      return false;
    }
  }

  private Optional<Long> pid(LabNode node) {
    return Optional.ofNullable(processes.find(files.directory()).get(files.pid(node)));
  }

  private static long secondsSince(long nanoTime) {
    return Duration.ofNanos(System.nanoTime() - nanoTime).toSeconds();
  }
}
