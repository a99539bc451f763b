package futago.simulator.pacemaker;

import futago.simulator.machine.Machine;
import futago.simulator.pacemaker.policy.Outcome;
import futago.simulator.pacemaker.policy.TransitionStep;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;

/// What Pacemaker writes to `/var/log/ha-log`: who has joined or was lost, what it has decided, and
/// how each operation has ended. The daemons have the names of the simulated version.
final class ClusterLog {
  private static final int KEPT_LINES = 1000;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("MMM dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Machine machine;
  private final boolean isOld;
  private final Deque<String> lines = new ConcurrentLinkedDeque<>();

  ClusterLog(Machine machine, PacemakerVersion version) {
    this.machine = machine;
    this.isOld = version.old();
  }

  /// Creates the file.
  void open() {
    machine.files().generate("/var/log/ha-log", () -> String.join("", lines));
  }

  void members(Set<String> before, Set<String> now) {
    before.stream()
        .filter(name -> !now.contains(name))
        .forEach(name -> controller("warning", "Node " + name + " state is now lost"));
    now.stream()
        .filter(name -> !before.contains(name))
        .forEach(name -> controller("notice", "Node " + name + " state is now member"));
  }

  void decided(TransitionStep step) {
    String operation = step.kind().operation();
    if (!operation.equals("monitor")) {
      String verb = Character.toUpperCase(operation.charAt(0)) + operation.substring(1);
      write(
          isOld ? "pengine" : "pacemaker-schedulerd",
          "notice",
          "Actions: %s %s (%s)".formatted(verb, step.resource(), step.node()));
    }
  }

  /// Leaves out the monitors that have found nothing wrong.
  void finished(String resource, Outcome outcome) {
    boolean hasFailed = outcome.failed() && !outcome.isProbe();
    if (hasFailed || !outcome.operation().equals("monitor")) {
      String failure = outcome.rc() == Outcome.NOT_RUNNING ? "not running" : "error";
      controller(
          hasFailed ? "error" : "notice",
          "Result of %s operation for %s on %s: %s"
              .formatted(
                  outcome.operation(), resource, machine.hostName(), hasFailed ? failure : "ok"));
    }
  }

  void fenced(String target, boolean successful) {
    write(
        "pacemaker-fenced",
        successful ? "notice" : "error",
        "Operation 'reboot' targeting %s: %s".formatted(target, successful ? "OK" : "Error"));
  }

  private void controller(String level, String text) {
    write(isOld ? "crmd" : "pacemaker-controld", level, text);
  }

  private void write(String daemon, String level, String text) {
    lines.addLast(
        "%s %s %s: %s: %s\n"
            .formatted(
                TIME.format(machine.clock().instant()), machine.hostName(), daemon, level, text));
    if (lines.size() > KEPT_LINES) {
      lines.removeFirst();
    }
  }
}
