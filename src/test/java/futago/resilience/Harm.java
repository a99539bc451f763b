package futago.resilience;

import static futago.spec.PlatformName.EL6_HEARTBEAT;

import futago.simulator.Simulation;
import futago.simulator.host.FilePack;
import futago.simulator.host.PackageLock;
import futago.simulator.host.software.Mirrors;
import futago.simulator.machine.DiskTrouble;
import futago.simulator.machine.Faults;
import futago.simulator.machine.FileTree;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/// Helpers that inject faults into simulated nodes and remove them.
final class Harm {
  /// The PID that holds the package lock. No simulated process ever gets it.
  static final int LOCK_HOLDER = 4_000_000;

  private Harm() {}

  /// Returns a directory that Futago writes files to but package installation does not.
  static String writtenTo(Simulation nodes) {
    return nodes.spec().platform().orElseThrow() == EL6_HEARTBEAT ? "/etc/futago" : "/etc";
  }

  /// Returns the fault injector for bob's disk.
  static DiskTrouble disk(Simulation nodes) {
    return nodes.machine("bob").files().trouble();
  }

  /// Makes matching commands on a node fail with the given status and error.
  static FaultRow.FaultAction failing(
      String node, Predicate<String> which, int status, String error) {
    return nodes -> nodes.faults(node).add(which, new Faults.Fail(status, error));
  }

  static List<Mirrors> mirrors(Simulation nodes) {
    return nodes.spec().nodes().stream()
        .map(node -> nodes.machine(node.name()).part(Mirrors.class))
        .toList();
  }

  static void addPostgres(Simulation nodes, String line) {
    FilePack.put(nodes.machine("bob"), "u " + line);
  }

  /// Gives postgres on bob the same IDs as on alice, as usermod and groupmod would. The account
  /// owns no files yet.
  static void likeOnAlice(Simulation nodes) {
    for (String file : List.of("/etc/passwd", "/etc/group")) {
      String wanted = postgres(nodes.machine("alice").files().text(file).orElseThrow());
      FileTree files = nodes.machine("bob").files();
      String text = files.text(file).orElseThrow();
      files.install(file, text.replace(postgres(text), wanted));
    }
  }

  private static String postgres(String accounts) {
    return accounts.lines().filter(line -> line.startsWith("postgres:")).findFirst().orElseThrow();
  }

  static void clear(Simulation nodes) {
    nodes.spec().nodes().forEach(node -> nodes.faults(node.name()).clear());
  }

  static Predicate<String> matching(String start) {
    return line -> line.matches("(?s)" + start + ".*");
  }

  static Predicate<String> once(String start) {
    var done = new AtomicBoolean();
    return line -> matching(start).test(line) && done.compareAndSet(false, true);
  }

  /// Holds the package lock until shortly after Futago has looked up its holder.
  static void lockedUntilSeen(Simulation nodes) {
    PackageLock lock = new PackageLock(nodes.machine("bob"));
    lock.take(LOCK_HOLDER, "unattended-upgr");
    Predicate<String> asked = once("cat /proc/" + LOCK_HOLDER + "/comm");
    nodes
        .faults("bob")
        .add(
            line -> {
              if (asked.test(line)) {
                Thread.startVirtualThread(() -> letGo(nodes, lock));
              }
              return false;
            },
            new Faults.Hang());
  }

  private static void letGo(Simulation nodes, PackageLock lock) {
    try {
      nodes.sleep(Duration.ofSeconds(30));
      lock.free(LOCK_HOLDER);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Triggers an event as soon as a matching command starts.
  static void atOnce(Simulation nodes, String node, String start, Runnable event) {
    Predicate<String> first = once(start);
    nodes
        .faults(node)
        .add(
            line -> {
              if (first.test(line)) {
                Thread.startVirtualThread(event);
                return true;
              }
              return false;
            },
            // Keep the command from making progress.
            new Faults.Hang());
  }
}
