package futago.remote.ssh;

import futago.local.Folders;
import futago.local.OperatingSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The locations of the user's SSH files. Tests and the practice lab substitute their own, so that
/// they do not touch the real files.
///
/// @param home the home directory, used for `~` and the default private keys
/// @param config the client configuration, normally `~/.ssh/config`; it can be missing
/// @param knownHosts the `known_hosts` files; new keys are written to the first, and any can be
///   missing
/// @param agentSocket the socket of the SSH agent, if one is running
/// @param localUser the local user name
public record SshFiles(
    Path home, Path config, List<Path> knownHosts, Optional<Path> agentSocket, String localUser) {
  private static final List<String> DEFAULT_IDENTITIES =
      List.of("id_ed25519", "id_ecdsa", "id_rsa");

  public SshFiles {
    knownHosts = List.copyOf(knownHosts);
    if (knownHosts.isEmpty()) {
      throw new IllegalArgumentException("a file of known hosts is needed to remember new ones");
    }
  }

  /// The files of the current user.
  ///
  /// @param environment the process environment, used to find the agent's socket
  public static SshFiles ofUser(Map<String, String> environment) {
    Path home = Path.of(System.getProperty("user.home"));
    Path ssh = home.resolve(".ssh");
    return new SshFiles(
        home,
        ssh.resolve("config"),
        List.of(
            ssh.resolve("known_hosts"),
            ssh.resolve("known_hosts2"),
            new Folders(environment, home).ssh().resolve("ssh_known_hosts")),
        SshAgent.locate(environment),
        System.getProperty("user.name"));
  }

  /// Returns a copy that uses the given file as its only `known_hosts` file.
  public SshFiles withKnownHosts(Path file) {
    return new SshFiles(home, config, List.of(file), agentSocket, localUser);
  }

  /// Whether the default `known_hosts` files are in use. Only then can the SSH configuration
  /// override them.
  boolean hasDefaultKnownHosts() {
    return knownHosts.contains(home.resolve(".ssh").resolve("known_hosts"));
  }

  /// The default private keys, which are tried if none is configured.
  List<Path> defaultIdentities() {
    return DEFAULT_IDENTITIES.stream().map(name -> home.resolve(".ssh").resolve(name)).toList();
  }

  /// Expands `${NAME}` environment variables.
  String expandVariables(String text) {
    return Pattern.compile("\\$\\{(\\w+)}")
        .matcher(text)
        .replaceAll(name -> {
          String value =
              name.group(1).equals("HOME") ? home.toString() : System.getenv(name.group(1));
          return Matcher.quoteReplacement(value == null ? name.group() : value);
        });
  }

  /// Converts a string to a path, expanding a leading `~`.
  Path expand(String path) {
    return beginsAtHome(path) ? home.resolve(path.substring(2)) : Path.of(path);
  }

  /// Expands variables and a leading `~` in a string that might not be a valid path, such as a glob
  /// pattern.
  String expandPattern(String path) {
    String text = expandVariables(path);
    return beginsAtHome(text) ? home + text.substring(1) : text;
  }

  private static boolean beginsAtHome(String path) {
    return path.startsWith("~/")
        || (OperatingSystem.CURRENT == OperatingSystem.WINDOWS && path.startsWith("~\\"));
  }
}
