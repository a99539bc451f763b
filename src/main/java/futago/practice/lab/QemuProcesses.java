package futago.practice.lab;

import futago.text.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Finds and kills the processes of a lab's machines. It reads `/proc` instead of PID files,
/// because a PID file might be stale or missing and its PID might have been reused.
final class QemuProcesses {
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);

  private final Path proc;

  /// Creates a process finder.
  ///
  /// @param proc the mount point of procfs, `/proc`
  QemuProcesses(Path proc) {
    this.proc = proc;
  }

  /// Returns the PIDs of a lab's running machines, keyed by the PID file on their command line.
  ///
  /// @param lab the lab's directory
  Map<Path, Long> find(Path lab) {
    var found = new HashMap<Path, Long>();
    try (var entries = Files.list(proc)) {
      entries
          .filter(entry -> entry.getFileName().toString().matches("\\d+"))
          .forEach(entry ->
              pidFile(entry)
                  .filter(file -> lab.equals(file.getParent()))
                  .ifPresent(
                      file -> found.put(file, Long.valueOf(entry.getFileName().toString()))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  /// Kills a machine, as in a power failure, and waits until the process is gone.
  ///
  /// @throws LabException if the process still exists after 20 s
  static void kill(long pid) throws LabException, InterruptedException {
    Optional<ProcessHandle> qemu = ProcessHandle.of(pid);
    if (qemu.isEmpty()) {
      return;
    }
    qemu.get().destroyForcibly();
    try {
      qemu.get().onExit().get(EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new LabException(
          Message.of("lab.qemuStays", String.valueOf(pid)), Message.of("lab.qemuStays.cure"), e);
    }
  }

  /// Returns the PID file of a node's process. For User Mode Linux, returns the path that QEMU
  /// would use.
  private static Optional<Path> pidFile(Path process) {
    try {
      // ProcessHandle.info() returns no arguments for a command line as long as QEMU's.
      byte[] raw = Files.readAllBytes(process.resolve("cmdline"));
      List<String> argv = Arrays.asList(new String(raw, StandardCharsets.UTF_8).split("\0", -1));
      int value = argv.indexOf("-pidfile") + 1;
      if (argv.getFirst().contains("qemu-system-") && value > 0 && value < argv.size()) {
        return Optional.of(Path.of(argv.get(value)));
      }
      return after("uml_dir=", argv)
          .flatMap(lab -> after("umid=", argv).map(node -> Path.of(lab, node + ".pid")));
    } catch (IOException e) {
      // The process exited while it was being inspected.
      return Optional.empty();
    }
  }

  private static Optional<String> after(String beginning, List<String> argv) {
    return argv.stream()
        .filter(argument -> argument.startsWith(beginning))
        .map(argument -> argument.substring(beginning.length()))
        .findFirst();
  }
}
