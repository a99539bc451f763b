package futago.ui.frame;

import futago.local.Folders;
import futago.remote.ssh.NodeConnector;
import futago.ui.theme.FileDialogs;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.Map;

/// The GUI's external dependencies.
///
/// @param environment the environment variables
/// @param locale the language to use until the user selects one
/// @param home the user's home directory
/// @param connector connects to nodes
/// @param files prompts for files
public record WindowContext(
    Map<String, String> environment,
    Locale locale,
    Clock clock,
    Path home,
    NodeConnector connector,
    FileDialogs files) {
  public WindowContext {
    environment = Map.copyOf(environment);
  }

  /// The directory for the journals.
  public Path state() {
    return new Folders(environment, home).state();
  }
}
