package futago.platform;

import futago.command.Probe;
import futago.command.Run;
import java.util.List;

/// Platform trait: starts, stops and enables services.
public interface Services {
  /// Restarts the services, or starts them if they are stopped.
  Run restart(String... services);

  /// Enables the services at boot.
  Run enable(String... services);

  /// Stops the services and disables them at boot.
  Run disableNow(String... services);

  /// Returns the path of a service's environment file.
  String settingsOf(String service);

  /// Returns a shell fragment that succeeds if the service is running or enabled, and exits with
  /// status 1 if it is neither. The fragment must come last in its script.
  String isActiveOrEnabled(String service);

  /// Makes systemd read all unit files and drop-ins again.
  Run RELOAD_UNITS = Run.asRoot("systemctl", "daemon-reload");

  /// Defines `runs SERVICE`, which exits the script with status 2 if systemctl(1) prints no known
  /// state. It checks the output because an exit status could have any cause.
  String RUNS =
      """
      runs() {
        case $(systemctl is-active "$1") in
          active | activating | reloading) ;;
          inactive | failed | deactivating | unknown) return 1 ;;
          *) exit 2 ;;
        esac
      }
      """;

  /// The pattern for valid output of {@link #states}.
  String STATES =
      "(\\S+ (active|reloading|inactive|failed|activating|deactivating|maintenance|unknown)"
          + " [a-z-]+(\\n|$))*";

  /// Queries the states of several services at once. Prints one `NAME ACTIVE ENABLED` per line,
  /// such as `rsyslog.service active enabled` or `ntp.service inactive not-found`.
  Probe states(List<String> services);
}
