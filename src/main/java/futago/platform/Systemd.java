package futago.platform;

import futago.command.Probe;
import futago.command.Run;
import futago.text.Message;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Manages systemd services with systemctl(1).
///
/// @param settings the directory of the services' environment files
record Systemd(String settings) implements Services {
  /// Stopping Pacemaker first stops all its resources, and PostgreSQL can take 120 s.
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /// In this environment, systemctl changes only files, and silently ignores requests to systemd.
  /// Otherwise, enabling a service that also has an init script reloads all units three times.
  static final String OFFLINE = "SYSTEMD_OFFLINE=1 SYSTEMD_LOG_LEVEL=warning";

  private static final Message FEWER_RELOADS = Message.of("platform.brief.systemd");

  @Override
  public Run restart(String... services) {
    return Run.asRoot(
            Stream.concat(Stream.of("systemctl", "restart"), Stream.of(services)).toList())
        .within(TIMEOUT);
  }

  /// Also makes systemd read these units again if their files have changed. It does not notice new
  /// drop-ins; see [Services#RELOAD_UNITS].
  @Override
  public Run enable(String... services) {
    String units = String.join(" ", services);
    String script =
        """
        %1$s systemctl enable %2$s || exit
        case $(systemctl show -p NeedDaemonReload -p LoadState %2$s) in
          '' | *=yes* | *=not-found*) systemctl daemon-reload ;;
        esac\
        """
            .formatted(OFFLINE, units);
    return Run.script(script).within(TIMEOUT).withBrief(FEWER_RELOADS, "systemctl enable " + units);
  }

  @Override
  public Run disableNow(String... services) {
    String units = String.join(" ", services);
    return Run.script(
            "%1$s systemctl disable %2$s && systemctl stop %2$s".formatted(OFFLINE, units))
        .within(TIMEOUT)
        .withBrief(FEWER_RELOADS, "systemctl disable " + units, "systemctl stop " + units);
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
        set -- $(systemctl is-active %1$s)
        for s in %1$s; do
          e=$(systemctl is-enabled $s 2>/dev/null)
          echo "$s $1 ${e:-not-found}"
          shift
        done
        """
            .formatted(String.join(" ", services)));
  }
}
