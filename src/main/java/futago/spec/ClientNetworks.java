package futago.spec;

import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Reads `postgresql.clients`, the networks that clients can connect from.
final class ClientNetworks {
  /// Limited because each network is a `pg_hba.conf` line that PostgreSQL checks for every
  /// connection.
  private static final int MAX_NETWORKS = 100;

  private ClientNetworks() {}

  /// Returns the distinct networks. The default is the virtual IP's network.
  static List<String> read(FieldReader postgresql, VirtualIp virtualIp) {
    Optional<Ip> address = Ip.parse(virtualIp.address());
    if (postgresql.isOmitted("clients")) {
      return address.map(it -> Subnet.of(it, virtualIp.prefix()).toString()).stream().toList();
    }
    List<Subnet> networks =
        postgresql.textList("clients", NetworkRules.NETWORK).stream()
            .flatMap(network -> NetworkRules.network(network).stream())
            .distinct()
            .toList();
    if (networks.size() > MAX_NETWORKS) {
      postgresql.reject("clients", Message.of("spec.network.many", networks.size(), MAX_NETWORKS));
    }
    address
        .filter(it -> !networks.isEmpty())
        .filter(it -> networks.stream().noneMatch(each -> each.network().isIpv6() == it.isIpv6()))
        .ifPresent(it ->
            postgresql.reject(
                "clients",
                Message.of(it.isIpv6() ? "spec.network.four" : "spec.network.six", it.toString())));
    return networks.stream().map(Subnet::toString).toList();
  }
}
