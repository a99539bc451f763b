package futago.platform;

import futago.command.Probe;
import futago.command.Run;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Manages systemd services with systemctl(1).
///
/// @param settings the directory of the services' environment files
record Systemd(String settings) implements Services {
  /// Stopping Pacemaker first stops all its resources, and PostgreSQL can take 120 s.
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @Override
  public Run restart(String... services) {
    return systemctl("restart", services);
  }

  /// Also makes systemd read changed unit files, even if the services are enabled already.
  @Override
  public Run enable(String... services) {
    return systemctl("enable", services);
  }

  @Override
  public Run disableNow(String... services) {
    return systemctl("disable --now", services);
  }

  @Override
  public String settingsOf(String service) {
    return settings + service;
  }

  @Override
  public String isActiveOrEnabled(String service) {
    return RUNS
        + """
        runs %1$s && exit 0
        systemctl is-enabled --quiet %1$s; case $? in 0) exit 0 ;; 1 | 4) exit 1 ;; *) exit 2 ;; esac\
        """
            .formatted(service);
  }

  @Override
  public Probe states(List<String> services) {
    return Probe.text(
        "services",
        STATES,
        """
        for s in %s; do
          e=$(systemctl is-enabled $s 2>/dev/null)
          echo "$s $(systemctl is-active $s) ${e:-not-found}"
        done
        """
            .formatted(String.join(" ", services)));
  }

  private static Run systemctl(String verb, String... services) {
    Stream<String> command = Stream.of(("systemctl " + verb).split(" "));
    return Run.asRoot(Stream.concat(command, Stream.of(services)).toList()).within(TIMEOUT);
  }
}
