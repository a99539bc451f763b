package futago.cli.context;

import futago.local.Folders;
import futago.local.OperatingSystem;
import futago.remote.ssh.NodeConnector;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// All external dependencies of the CLI, injectable so that tests can run complete command lines.
///
/// @param in standard input
/// @param out standard output, for results and progress
/// @param err standard error, for errors and warnings
/// @param environment the environment variables
/// @param prompter prompts the user; empty if the session is not interactive
/// @param screen the terminal; empty if standard output is redirected
/// @param locale the language to use unless `--lang` is given
/// @param clock the current time and time zone
/// @param home the user's home directory
/// @param connector connects to nodes
/// @param interrupts registers Ctrl-C handlers
/// @param programs runs local programs
/// @param window opens the GUI when no command is given
public record CliContext(
    InputStream in,
    PrintStream out,
    PrintStream err,
    Map<String, String> environment,
    Optional<Prompter> prompter,
    Optional<Screen> screen,
    Locale locale,
    Clock clock,
    Path home,
    NodeConnector connector,
    Interrupts interrupts,
    Programs programs,
    Window window) {
  public CliContext {
    environment = Map.copyOf(environment);
  }

  /// Futago's state directory, which holds the journals.
  public Path stateDirectory() {
    return new Folders(environment, home).state();
  }

  /// Whether the terminal lacks support for ANSI escape sequences. On Windows, the terminals that
  /// support them set an environment variable.
  public boolean isDumb() {
    return OperatingSystem.CURRENT == OperatingSystem.WINDOWS
        ? Collections.disjoint(
            environment.keySet(), List.of("WT_SESSION", "ConEmuANSI", "ANSICON", "TERM"))
        : "dumb".equals(environment.get("TERM"));
  }
}
