package futago.practice.lab;

import java.util.List;
import java.util.stream.IntStream;

/// One virtual machine of a lab.
///
/// @param index 0 or 1; 2 for the witness
/// @param name its host name
/// @param address its address on the lab's network
record LabNode(int index, String name, String address) {
  /// Returns the two cluster nodes.
  static List<LabNode> of(LabSettings settings) {
    return IntStream.range(0, settings.nodeNames().size())
        .mapToObj(index ->
            new LabNode(index, settings.nodeNames().get(index), settings.network().node(index)))
        .toList();
  }

  /// Returns the MAC address of one of a node's network interfaces.
  ///
  /// @param network 1 for the lab network, 2 for the uplink to the package repository, 3 for the
  ///   replication network
  static String mac(int network, LabNode node) {
    return String.format("52:54:00:f7:%02x:%02x", network, node.index() + 1);
  }

  /// Returns the optional third machine, the witness.
  static LabNode witness(LabSettings settings) {
    return new LabNode(2, "witness", settings.network().witness());
  }
}
