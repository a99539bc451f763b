package futago.practice.lab;

/// Controls the network links of a lab's nodes, to simulate failures. All methods require root.
public final class LabLinks {
  private final LabSettings settings;
  private final LabNamespace namespace;
  private final NodePower power;

  LabLinks(LabSettings settings, LabNamespace namespace, NodePower power) {
    this.settings = settings;
    this.namespace = namespace;
    this.power = power;
  }

  /// Makes a node's bridge port drop all packets silently, or forward them again. The tap stays up:
  /// after a write to a tap that is down, User Mode Linux no longer uses that interface.
  public void forward(String node, boolean forwarding) throws LabException, InterruptedException {
    namespace.setForwarding(tapOf(node), forwarding);
  }

  private String tapOf(String node) {
    return power.tap(
        LabNode.of(settings).stream()
            .filter(each -> each.name().equals(node))
            .findFirst()
            .orElseThrow());
  }

  /// Partitions the nodes from each other on the selected networks and reconnects them on the
  /// others. The host, the fence devices and the witness remain reachable.
  ///
  /// @param lan whether to partition the lab network
  /// @param replication whether to partition the replication network
  public void partition(boolean lan, boolean replication)
      throws LabException, InterruptedException {
    for (LabNode node : LabNode.of(settings)) {
      namespace.isolate(power.tap(node), lan);
      namespace.isolate(power.replicationTap(node), replication);
    }
  }
}
