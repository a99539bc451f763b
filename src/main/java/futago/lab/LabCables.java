package futago.lab;

/// The cables of a lab's nodes. All methods need root.
public final class LabCables {
  private final LabSettings settings;
  private final LabNamespace namespace;
  private final NodePower power;

  LabCables(LabSettings settings, LabNamespace namespace, NodePower power) {
    this.settings = settings;
    this.namespace = namespace;
    this.power = power;
  }

  /// Pulls a node's cable to the lab's network, or plugs it in again.
  public void connect(String node, boolean connected) throws LabException, InterruptedException {
    namespace.setLink(tapOf(node), connected);
  }

  /// Makes a node's switch port drop all packets silently, or forward them again.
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

  /// Parts the nodes from each other on one network or both, and joins them on the rest. This
  /// computer, the power switches and the witness are reached all along.
  ///
  /// @param lan on the lab's network
  /// @param cross on the second one
  public void part(boolean lan, boolean cross) throws LabException, InterruptedException {
    for (LabNode node : LabNode.of(settings)) {
      namespace.isolate(power.tap(node), lan);
      namespace.isolate(power.crossTap(node), cross);
    }
  }
}
