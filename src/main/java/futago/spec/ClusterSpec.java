package futago.spec;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The desired cluster, as described by `cluster.json`. Its only secrets are the full URLs in
/// `alerts`, which are never written back.
///
/// @param name the cluster's name, also Corosync's `cluster_name`
/// @param nodes exactly two; the first is planned as the active node, the second as the standby
/// @param virtualIp the address that clients connect to
/// @param drbd the DRBD settings
/// @param postgresql the PostgreSQL settings
/// @param pacemaker the Pacemaker settings
/// @param platform the platform to plan for; if empty, it is detected on the nodes
/// @param el6 the settings for the platform el6-heartbeat; they default to those of the 2014 talk
/// @param witness the witness (quorum device), if any
/// @param backup the backup settings, if backups are enabled
/// @param alerts the alert and monitoring settings
/// @param failover when the cluster fails over, and how long that can take
public record ClusterSpec(
    String name,
    List<NodeSpec> nodes,
    VirtualIp virtualIp,
    DrbdSpec drbd,
    PostgresqlSpec postgresql,
    PacemakerSpec pacemaker,
    Optional<PlatformName> platform,
    El6Spec el6,
    Optional<WitnessSpec> witness,
    Optional<BackupSpec> backup,
    AlertsSpec alerts,
    FailoverSpec failover) {
  /// The nodes' addresses inside the tunnel. They are link-local, from a block that RFC 3927 keeps
  /// out of automatic assignment, so they cannot hide another machine.
  public static final List<String> TUNNEL_ADDRESSES = List.of("169.254.255.1", "169.254.255.2");

  public ClusterSpec {
    nodes = List.copyOf(nodes);
  }

  /// Creates a spec with the default el6-heartbeat settings.
  public ClusterSpec(
      String name,
      List<NodeSpec> nodes,
      VirtualIp virtualIp,
      DrbdSpec drbd,
      PostgresqlSpec postgresql,
      PacemakerSpec pacemaker,
      Optional<PlatformName> platform) {
    this(name, nodes, virtualIp, drbd, postgresql, pacemaker, platform, El6Spec.TALK);
  }

  /// Creates a spec without a witness, backups or alerts.
  public ClusterSpec(
      String name,
      List<NodeSpec> nodes,
      VirtualIp virtualIp,
      DrbdSpec drbd,
      PostgresqlSpec postgresql,
      PacemakerSpec pacemaker,
      Optional<PlatformName> platform,
      El6Spec el6) {
    this(
        name,
        nodes,
        virtualIp,
        drbd,
        postgresql,
        pacemaker,
        platform,
        el6,
        Optional.empty(),
        Optional.empty(),
        AlertsSpec.NONE,
        FailoverSpec.DEFAULT);
  }

  /// Returns a copy of this spec without the witness.
  public ClusterSpec withoutWitness() {
    return withHosts(nodes, Optional.empty());
  }

  /// Returns a copy with other notification channels.
  public ClusterSpec withChannels(List<AlertChannel> channels) {
    var other = new AlertsSpec(channels, alerts.language(), alerts.prometheus(), alerts.muted());
    return new ClusterSpec(
        name,
        nodes,
        virtualIp,
        drbd,
        postgresql,
        pacemaker,
        platform,
        el6,
        witness,
        backup,
        other,
        failover);
  }

  /// Returns a copy with other nodes and another witness.
  public ClusterSpec withHosts(List<NodeSpec> otherNodes, Optional<WitnessSpec> otherWitness) {
    return new ClusterSpec(
        name,
        otherNodes,
        virtualIp,
        drbd,
        postgresql,
        pacemaker,
        platform,
        el6,
        otherWitness,
        backup,
        alerts,
        failover);
  }

  /// Returns all hosts that Futago manages: both nodes, and the witness if Futago sets it up.
  public List<NodeSpec> hosts() {
    return Stream.concat(nodes.stream(), witness.flatMap(WitnessSpec::host).stream()).toList();
  }

  /// Returns the destination of the off-site copy, if there is one.
  public Optional<OffsiteLocation> offsite() {
    return backup.flatMap(BackupSpec::offsite);
  }

  /// Returns the node that is active after the build. The roles can change at any time.
  public NodeSpec firstNode() {
    return nodes.get(0);
  }

  /// Returns the node that is the standby after the build.
  public NodeSpec secondNode() {
    return nodes.get(1);
  }

  public NodeSpec peerOf(NodeSpec node) {
    return node.name().equals(firstNode().name()) ? secondNode() : firstNode();
  }

  /// Whether the virtual IP is in the same network as the node addresses, and therefore on the same
  /// interface.
  public boolean clientsShareNetwork() {
    return virtualIp.isInSubnetOf(firstNode().address(), virtualIp.prefix());
  }

  /// Whether the client networks include the nodes. If the virtual IP is in a separate network, it
  /// stands in for the nodes' unknown addresses there.
  public boolean nodesAreClients() {
    return (clientsShareNetwork()
            ? nodes.stream().map(NodeSpec::address)
            : Stream.of(virtualIp.address()))
        .flatMap(address -> Ip.parse(address).stream())
        .allMatch(address ->
            postgresql.clients().stream()
                .flatMap(network -> NetworkRules.network(network).stream())
                .anyMatch(network -> network.contains(address)));
  }

  /// Returns the virtual IP's network, which is the default of `postgresql.clients`.
  public String virtualIpNetwork() {
    return virtualIp.network();
  }

  /// Returns the sources that connect to PostgreSQL: the client networks and the nodes.
  public Stream<String> connectionSources() {
    return Stream.concat(
        postgresql.clients().stream(),
        nodesAreClients()
            ? Stream.of()
            : Stream.concat(nodes.stream().map(NodeSpec::address), separateVirtualIpNetwork()));
  }

  /// Returns the virtual IP's network if it differs from the nodes' network. The nodes have
  /// addresses in it that the spec does not list.
  public Stream<String> separateVirtualIpNetwork() {
    return clientsShareNetwork()
        ? Stream.of()
        : Ip.parse(virtualIp.address()).stream()
            .map(address -> Subnet.of(address, virtualIp.prefix()).toString());
  }

  /// Whether DRBD uses a dedicated replication network.
  public boolean hasReplicationNetwork() {
    return nodes.stream().allMatch(node -> node.replication().isPresent());
  }

  /// Whether DRBD's traffic goes through a WireGuard tunnel.
  public boolean usesTunnel() {
    return drbd.tunnel().applies(hasReplicationNetwork());
  }

  /// Returns the address that DRBD uses on a node.
  public String drbdAddress(NodeSpec node) {
    return usesTunnel()
        ? TUNNEL_ADDRESSES.get(node.name().equals(firstNode().name()) ? 0 : 1)
        : node.replicationAddress();
  }

  /// Whether a node can lose the client network and still communicate with its peer.
  public boolean hasSeparateClientNetwork() {
    return hasReplicationNetwork() || !clientsShareNetwork();
  }

  /// Whether both nodes have a fence device.
  public boolean hasFenceDevices() {
    return nodes.stream().allMatch(node -> node.fencing().isPresent());
  }

  /// Returns DRBD's backing disk on a node: the node's own entry, or else the common one.
  public DiskSpec diskOf(NodeSpec node) {
    return node.disk().orElseGet(drbd::disk);
  }

  /// Whether the cluster has what a watchdog needs.
  public boolean hasWitnessAndFenceDevices() {
    return witness.isPresent() && hasFenceDevices();
  }
}
