package futago.spec;

import java.util.Optional;
import java.util.stream.Stream;

/// One of the two cluster nodes.
///
/// @param name must equal `uname -n` on the host; if it differs, the plan sets the host name
/// @param address the IPv4 or IPv6 address on the cluster network
/// @param interfaceName the network interface that has this address, such as `eth0`
/// @param ssh the SSH settings
/// @param disk this node's backing disk for DRBD, if it differs from the common one
/// @param replication the node's address on the dedicated replication network, if there is one
/// @param fencing the node's fence device, if it has one
public record NodeSpec(
    String name,
    String address,
    String interfaceName,
    SshSpec ssh,
    Optional<DiskSpec> disk,
    Optional<ReplicationSpec> replication,
    Optional<FencingSpec> fencing) {
  /// Creates a node without a replication network or a fence device.
  public NodeSpec(
      String name, String address, String interfaceName, SshSpec ssh, Optional<DiskSpec> disk) {
    this(name, address, interfaceName, ssh, disk, Optional.empty(), Optional.empty());
  }

  /// Returns the address whose network carries replication, directly or in a tunnel.
  public String replicationAddress() {
    return replication.map(ReplicationSpec::address).orElse(address);
  }

  /// Returns all addresses over which the node communicates with its peer.
  public Stream<String> addresses() {
    return Stream.of(address, replicationAddress()).distinct();
  }
}
