package futago.operation.build;

import futago.command.Facts;
import futago.command.Probe;
import futago.remote.ProbeRunner;
import futago.remote.RemoteException;
import futago.spec.NodeSpec;
import futago.spec.WitnessSpec;
import futago.text.Message;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The addresses that a host has only for a limited time, as from DHCP or IPv6 autoconfiguration.
/// The cluster is bound to its addresses. An expiring one is only a warning, because the host
/// cannot tell whether the DHCP server reserves it.
public record ExpiringAddresses(Set<InetAddress> addresses) {
  public static final ExpiringAddresses NONE = new ExpiringAddresses(Set.of());

  static final Probe PROBE = Probe.unchecked("addresses", "ip -o addr show");

  private static final Pattern EXPIRING =
      Pattern.compile(" inet6? ([0-9a-f.:]+)[/ ].*(?: dynamic |valid_lft \\d+sec)");

  public ExpiringAddresses {
    addresses = Set.copyOf(addresses);
  }

  /// Reads the output of `ip -o addr show`.
  public static ExpiringAddresses parse(String table) {
    return new ExpiringAddresses(
        EXPIRING
            .matcher(table)
            .results()
            .flatMap(row -> literal(row.group(1)).stream())
            .collect(Collectors.toSet()));
  }

  /// Inspects the nodes and a witness with a login, and warns about each address in use that
  /// expires.
  public static List<Message> warnings(Site site) throws RemoteException, InterruptedException {
    var warnings = new ArrayList<Message>();
    for (NodeSpec host : site.survey().spec().hosts()) {
      Facts facts = ProbeRunner.runOrFail(List.of(PROBE), site.nodes().get(host.name()));
      warnings.addAll(parse(facts.of(PROBE).output()).warnings(host));
    }
    return warnings;
  }

  /// Warns about those addresses of a host that expire.
  public List<Message> warnings(NodeSpec host) {
    return host.addresses()
        .distinct()
        .filter(this::contains)
        .map(address ->
            host.name().equals(WitnessSpec.NAME)
                ? Message.of("host.expiring.witness", address)
                : Message.of("host.expiring", host.name(), address))
        .toList();
  }

  public boolean contains(String address) {
    return literal(address).filter(addresses::contains).isPresent();
  }

  private static Optional<InetAddress> literal(String address) {
    try {
      return Optional.of(InetAddress.ofLiteral(address));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
