package futago.platform;

import futago.command.Action;
import futago.command.Probe;
import futago.command.Run;
import futago.command.WaitFor;
import futago.text.Message;
import java.time.Duration;
import java.util.List;

/// Platform trait: the package manager.
public interface PackageManager {
  /// Updates the package lists, after waiting for any other package manager to finish.
  List<Action> refresh();

  /// Installs packages without prompting, after waiting for any other package manager to finish.
  List<Action> install(List<String> packages);

  /// Like [#install], but the packages do not start their services.
  default List<Action> installStopped(List<String> packages) {
    return install(packages);
  }

  /// Returns the name of the package manager's executable.
  String program();

  /// Returns whether packages start their services on installation.
  boolean startsServices();

  /// The timeout for one command, long enough for a slow mirror and an emulated machine. Installing
  /// everything was measured at 9 minutes.
  Duration TIMEOUT = Duration.ofMinutes(45);

  /// Waits until no other package manager is running. The timeout only needs to cover unattended
  /// upgrades.
  ///
  /// @param holder a command that fails while another package manager is running, and prints which
  static WaitFor waitForLock(Run holder) {
    return WaitFor.until(
        Message.of("platform.packages.others-done"), holder, Duration.ofMinutes(10));
  }

  /// The pattern for valid output of {@link #installed}.
  String STATES = "((\\S+ [a-z-]+|package \\S+ is not installed)(\\n|$))*";

  /// Queries which packages are installed, and prints `NAME installed` for each one that is.
  Probe installed(List<String> packages);

  /// Queries the versions of the installed packages, and prints one `NAME VERSION` per line.
  Probe versions(List<String> packages);
}
