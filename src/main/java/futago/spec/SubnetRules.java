package futago.spec;

import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks that both nodes are in one subnet. The virtual IP is either in that subnet or in a
/// separate client network.
final class SubnetRules {
  private static final String VIRTUAL_IP = "virtualIp.address";

  /// An address and the path of its field.
  private record FieldAddress(String path, Ip address) {}

  private SubnetRules() {}

  static void check(ClusterSpec spec, Problems problems) {
    Optional<Ip> virtual = Ip.parse(spec.virtualIp().address());
    if (virtual.isEmpty() || spec.virtualIp().prefix() == 0) {
      return;
    }
    var subnet = Subnet.of(virtual.get(), spec.virtualIp().prefix());
    List<FieldAddress> nodes = nodes(spec);
    var all = new ArrayList<>(nodes);
    all.add(new FieldAddress(VIRTUAL_IP, virtual.get()));
    all.forEach(field -> checkEnds(field, subnet, problems));
    if (nodes.stream().anyMatch(node -> node.address().equals(virtual.get()))) {
      problems.add(VIRTUAL_IP, Message.of("spec.virtual-ip.node", virtual.get().toString()));
    }
    checkTogether(nodes, subnet, problems);
  }

  private static List<FieldAddress> nodes(ClusterSpec spec) {
    List<FieldAddress> fields = new ArrayList<>();
    for (int i = 0; i < spec.nodes().size(); i++) {
      String path = JsonPath.item("nodes", i) + ".address";
      Ip.parse(spec.nodes().get(i).address())
          .ifPresent(address -> fields.add(new FieldAddress(path, address)));
    }
    return fields;
  }

  private static void checkEnds(FieldAddress field, Subnet subnet, Problems problems) {
    if (field.address().equals(subnet.network())) {
      problems.add(field.path(), Message.of("spec.subnet.network", subnet.toString()));
    }
    if (!field.address().isIpv6() && field.address().equals(subnet.last())) {
      problems.add(field.path(), Message.of("spec.subnet.broadcast", subnet.toString()));
    }
  }

  /// Accepts two nodes outside the virtual IP's subnet if they share a subnet with the same prefix
  /// length. That length does not apply if the nodes use the other address family.
  private static void checkTogether(List<FieldAddress> nodes, Subnet subnet, Problems problems) {
    List<FieldAddress> outside =
        nodes.stream().filter(node -> !subnet.contains(node.address())).toList();
    if (outside.size() == 2) {
      Ip first = outside.getFirst().address();
      boolean sameFamily = first.length() == subnet.network().length();
      if (Subnet.of(first, sameFamily ? subnet.prefix() : 0)
          .contains(outside.getLast().address())) {
        return;
      }
    }
    outside.forEach(node ->
        problems.add(
            node.path(),
            Message.of("spec.subnet.outside", node.address().toString(), subnet.toString())));
  }
}
