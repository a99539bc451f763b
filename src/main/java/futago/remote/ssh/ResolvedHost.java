package futago.remote.ssh;

import futago.spec.Ipv6;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A host with its user and port resolved. Expands `%h`, `${HOME}`, `~` and the like in the host's
/// settings.
///
/// @param files the locations of the user's SSH files
/// @param alias the host's name in the SSH configuration
/// @param settings the host's settings
/// @param user the user to log in as
/// @param port the TCP port
record ResolvedHost(SshFiles files, String alias, HostSettings settings, String user, int port) {
  private static final List<String> CHECKS_NOTHING = List.of("no", "off", "false");
  private static final List<String> NO_FILE = List.of("/dev/null", "NUL");

  /// The real host name. An IPv6 address is returned in its short form, which `ssh` also uses in
  /// `known_hosts`.
  String host() {
    String host =
        settings
            .get("hostname")
            .map(name -> name.replace("%h", alias).replace("%%", "%"))
            .orElse(alias);
    return Ipv6.shortForm(host).orElse(host);
  }

  List<Path> identities() {
    return settings.identityFiles().stream().map(this::path).toList();
  }

  List<Path> certificates() {
    return settings.all("certificatefile").map(this::path).toList();
  }

  Optional<String> command() {
    return settings.get("proxycommand").map(this::expandTokens);
  }

  /// Where to look up the host key. A `HostKeyAlias` is recorded without a port.
  SshTarget.HostKeyLookup hostKeyLookup() {
    Optional<String> name = settings.get("hostkeyalias");
    List<Path> own = files.knownHosts();
    List<Path> global = List.of();
    if (files.hasDefaultKnownHosts()) {
      own = knownHosts("userknownhostsfile", file -> file.startsWith(files.home()));
      global = knownHosts("globalknownhostsfile", file -> !file.startsWith(files.home()));
    }
    return new SshTarget.HostKeyLookup(
        name.orElseGet(this::host),
        name.isPresent() ? TargetResolver.DEFAULT_PORT : port,
        Stream.concat(own.stream(), global.stream()).toList(),
        global,
        settings.get("stricthostkeychecking").filter(CHECKS_NOTHING::contains).isPresent()
            && settings.get("userknownhostsfile").filter(NO_FILE::contains).isPresent());
  }

  private List<Path> knownHosts(String setting, Predicate<Path> usual) {
    List<Path> named = settings.all(setting).map(this::path).toList();
    return named.isEmpty() ? files.knownHosts().stream().filter(usual).toList() : named;
  }

  Optional<Path> agent() {
    return settings.withoutAgent()
        ? Optional.empty()
        : settings
            .get("identityagent")
            .filter(socket -> !socket.equals("SSH_AUTH_SOCK"))
            .map(this::path)
            .or(files::agentSocket);
  }

  Path path(String written) {
    return files.expand(files.expandVariables(expandTokens(written)));
  }

  /// Expands the host and user tokens of ssh_config(5).
  private String expandTokens(String text) {
    return Pattern.compile("%(.)")
        .matcher(text)
        .replaceAll(token ->
            Matcher.quoteReplacement(
                switch (token.group(1)) {
                  case "d" -> files.home().toString();
                  case "h" -> host();
                  case "n" -> alias;
                  case "p" -> String.valueOf(port);
                  case "r" -> user;
                  case "u" -> files.localUser();
                  case "%" -> "%";
                  default -> token.group();
                }));
  }
}
