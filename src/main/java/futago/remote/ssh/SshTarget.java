package futago.remote.ssh;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Where and how to log in, with all aliases resolved.
///
/// @param host the host name or address
/// @param port the TCP port
/// @param user the user to log in as
/// @param keys the keys to authenticate with
/// @param jumps the jump hosts, in order
/// @param command the `ProxyCommand`, as a shell command line, to use instead of a TCP connection
/// @param hostKeyLookup where to look up the host key
/// @param isJump whether this target is itself a jump host
record SshTarget(
    String host,
    int port,
    String user,
    Keys keys,
    List<SshTarget> jumps,
    Optional<String> command,
    HostKeyLookup hostKeyLookup,
    boolean isJump) {
  SshTarget {
    jumps = List.copyOf(jumps);
  }

  /// The keys to authenticate with.
  ///
  /// @param files the configured private keys; empty to use the defaults
  /// @param certificates certificate files, in addition to those next to the keys
  /// @param namedByUser whether the cluster spec specifies the key; if so, a missing file is an
  ///   error and no other key is tried
  /// @param agent the socket of the SSH agent, if one is to be used
  /// @param useAllAgentKeys whether agent keys that match no file may be tried
  record Keys(
      List<Path> files,
      List<Path> certificates,
      boolean namedByUser,
      Optional<Path> agent,
      boolean useAllAgentKeys) {
    Keys {
      files = List.copyOf(files);
      certificates = List.copyOf(certificates);
    }
  }

  /// Where to look up a host key.
  ///
  /// @param host the host name to look up
  /// @param port the port to look up
  /// @param files the `known_hosts` files; new keys are written to the first
  /// @param globalFiles those of the files that are system-wide, and in which no key is replaced
  /// @param unchecked whether the user's configuration accepts any new key without recording it, as
  ///   is common for disposable VMs
  record HostKeyLookup(
      String host, int port, List<Path> files, List<Path> globalFiles, boolean unchecked) {
    HostKeyLookup {
      globalFiles = List.copyOf(globalFiles);
      files = List.copyOf(files);
    }

    /// The host and port, formatted as in `known_hosts`.
    String name() {
      return KnownHosts.nameOf(host, port);
    }
  }

  /// `user@host`, with the port if it is not 22.
  String login() {
    return user + "@" + KnownHosts.nameOf(host, port);
  }
}
