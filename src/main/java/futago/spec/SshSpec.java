package futago.spec;

import java.util.Optional;

/// The SSH settings of a host. Passwords are not included; they come from a prompt or the
/// environment.
///
/// @param host a host name, an address or an alias from `~/.ssh/config`
/// @param port if empty, the port from `~/.ssh/config`, or else 22
/// @param user if empty, the user from `~/.ssh/config`, or else root
/// @param identity the private key file, which can start with `~`; if empty, the default keys
/// @param jump the jump host, `[user@]host[:port]`
/// @param sudo whether commands need `sudo` to run as root
public record SshSpec(
    String host,
    Optional<Integer> port,
    Optional<String> user,
    Optional<String> identity,
    Optional<String> jump,
    boolean sudo) {
  /// Creates settings with defaults for everything except the host.
  public SshSpec(String host) {
    this(host, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);
  }

  /// Returns the same login for another host.
  public SshSpec at(String otherHost) {
    return new SshSpec(otherHost, port, user, identity, jump, sudo);
  }
}
