package futago.practice.lab;

import java.util.Optional;
import java.util.regex.Pattern;

/// The lab's IPv4 /24 network. As in the talk, the host is `.1`, the nodes are `.101` and `.102`,
/// and the virtual IP is `.201`. Several labs can use the same network, because each has its own
/// namespace.
///
/// @param base the first three octets, such as `192.168.137`
public record LabNetwork(String base) {
  /// The network used in the 2014 talk.
  public static final LabNetwork DEFAULT = new LabNetwork("192.168.137");

  private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern CIDR =
      Pattern.compile("(" + BYTE + "\\." + BYTE + "\\." + BYTE + ")\\.0/24");

  /// QEMU's user-mode network, through which the nodes reach the package repository.
  private static final String TAKEN_BY_QEMU = "10.0.2";

  private static final String REPLICATION_BASE = "10.77.0";

  /// Parses a network such as `192.168.137.0/24`; empty if it is not a /24 in this notation, or if
  /// QEMU uses it.
  public static Optional<LabNetwork> parse(String cidr) {
    var matcher = CIDR.matcher(cidr);
    return matcher.matches() && !matcher.group(1).equals(TAKEN_BY_QEMU)
        ? Optional.of(new LabNetwork(matcher.group(1)))
        : Optional.empty();
  }

  /// Returns the network in CIDR notation.
  public String cidr() {
    return base + ".0/" + prefix();
  }

  /// Returns the prefix length.
  public int prefix() {
    return 24;
  }

  /// Returns the host's address in the lab's namespace.
  public String host() {
    return base + ".1";
  }

  /// Returns a node's address.
  ///
  /// @param index 0 or 1
  public String node(int index) {
    return base + "." + (101 + index);
  }

  /// Returns the address of a node's fence device.
  ///
  /// @param index 0 or 1
  public String fenceDevice(int index) {
    return base + "." + (11 + index);
  }

  /// Returns the address of the witness.
  public String witness() {
    return base + ".9";
  }

  /// Returns the URI of the old database server, which runs on the witness.
  public String oldServer() {
    return "postgresql://postgres@" + witness();
  }

  /// Returns a node's address on the replication network, which connects only the two nodes.
  ///
  /// @param index 0 or 1
  public String replicationAddress(int index) {
    return (base.equals(REPLICATION_BASE) ? "10.78.0" : REPLICATION_BASE) + "." + (101 + index);
  }

  public String virtualIp() {
    return base + ".201";
  }
}
