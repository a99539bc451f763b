package futago.spec;

import java.util.Optional;

/// The witness (quorum device, `corosync-qnetd`): a third host whose vote breaks the tie in a
/// network partition.
///
/// @param address the IPv4 or IPv6 address at which both nodes reach the witness
/// @param ssh the SSH settings with which Futago sets up the witness; empty if it is managed
///   externally and the cluster only joins it
public record WitnessSpec(String address, Optional<SshSpec> ssh) {
  /// The name of the witness where it is listed with the two nodes.
  public static final String NAME = "witness";

  /// Whether this host is the witness's address, in any notation.
  public boolean isAt(String host) {
    return Ip.parse(host).isPresent() && Ip.parse(host).equals(Ip.parse(address));
  }

  /// Returns the witness as a host to set up, if Futago manages it.
  public Optional<NodeSpec> host() {
    return ssh.map(login -> new NodeSpec(NAME, address, "", login, Optional.empty()));
  }
}
