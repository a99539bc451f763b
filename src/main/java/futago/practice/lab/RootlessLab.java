package futago.practice.lab;

import futago.local.OperatingSystem;
import futago.text.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The namespaces of a rootless lab, in which an unprivileged user is root and the lab works as it
/// does for root. One process holds the namespaces, and everything in them exits with that process.
///
/// @param files the lab's files
public record RootlessLab(LabFiles files) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /// Whether this process must enter the namespaces to be root.
  public static boolean isNeeded() {
    try {
      return OperatingSystem.CURRENT == OperatingSystem.LINUX
          && (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid") != 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Creates the namespaces, unless they exist.
  ///
  /// @throws LabException if the host lacks a prerequisite or does not allow the namespaces
  public void open() throws LabException, InterruptedException {
    Prerequisites.checkUser();
    if (holder().isPresent()) {
      return;
    }
    try (var _ = LabLock.acquire(files)) {
      Resources.write(files.holder(), Resources.read("user-lab.sh"), "rw-------");
      hold();
    } catch (IOException e) {
      throw LabException.ofFile(files.holder(), e);
    }
  }

  private void hold() throws LabException, InterruptedException {
    LocalCommand.require(
        LocalCommand.SHORT_TIMEOUT,
        List.of(
            "sh",
            "-c",
            "exec setsid --fork sh \"$0\" \"$1\" >\"$2\" 2>&1",
            files.holder().toString(),
            files.control().toString(),
            files.holderLog().toString()));
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!hasNetwork()) {
      if (running().findAny().isEmpty() || System.nanoTime() > end) {
        throw refused();
      }
      Thread.sleep(PAUSE);
    }
  }

  /// Kills everything in the namespaces, if they exist.
  public void close() throws LabException, InterruptedException {
    Optional<ProcessHandle> holder = holder();
    if (holder.isPresent()) {
      QemuProcesses.kill(holder.get().pid());
    }
    for (Path file : List.of(files.holder(), files.control(), files.holderLog())) {
      LocalCommand.remove(file);
    }
  }

  /// Wraps a command so that it runs in the namespaces; empty if they do not exist.
  public Optional<List<String>> inside(List<String> command) {
    return holder()
        .map(holder ->
            Stream.concat(
                    Stream.of(
                        "nsenter",
                        "--target=" + holder.pid(),
                        "--user",
                        "--net",
                        "--mount",
                        "--pid",
                        // Keep the supplementary groups, because one of them might grant access
                        // to /dev/kvm.
                        "--preserve-credentials",
                        "--wdns=" + Path.of("").toAbsolutePath(),
                        "env",
                        "PATH=" + Prerequisites.path()),
                    command.stream())
                .toList());
  }

  private boolean hasNetwork() throws LabException, InterruptedException {
    Optional<List<String>> command = inside(List.of("ip", "route", "show", "default"));
    return command.isPresent()
        && !LocalCommand.run(LocalCommand.SHORT_TIMEOUT, command.get()).output().isEmpty();
  }

  private Optional<ProcessHandle> holder() {
    List<String> arguments =
        List.of(files.holder().toString(), files.control().toString(), "inside");
    return running().filter(process -> arguments(process).equals(arguments)).findFirst();
  }

  private Stream<ProcessHandle> running() {
    return ProcessHandle.allProcesses()
        .filter(process -> arguments(process).contains(files.holder().toString()));
  }

  private static List<String> arguments(ProcessHandle process) {
    return process.info().arguments().map(Arrays::asList).orElse(List.of());
  }

  private LabException refused() {
    String output;
    try {
      output = LocalCommand.tail(Files.readString(files.holderLog()));
    } catch (IOException e) {
      output = String.valueOf(e.getMessage());
    }
    return new LabException(
        Message.of("lab.user.refused", output),
        RootlessDiagnosis.remedy(Path.of("/"), System.getProperty("user.name"))
            .map(line -> Message.of("lab.user.refused.cure", line))
            .orElse(Message.of("lab.notRoot.cure")));
  }
}
