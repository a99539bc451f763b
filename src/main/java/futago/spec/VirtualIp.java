package futago.spec;

import futago.text.AsciiNormalizer;
import java.util.Optional;

/// The address that clients connect to. It moves with the database.
///
/// @param address an IPv4 or IPv6 address
/// @param prefix the prefix length of its network
public record VirtualIp(String address, int prefix) {
  /// Returns a typed address in its canonical form; empty if it is no address.
  public static Optional<String> parseAddress(String typed) {
    return Optional.of(AsciiNormalizer.text(typed).strip())
        .filter(text -> NetworkRules.ADDRESS.validate(text).isEmpty())
        .map(Ip::canonical);
  }

  /// Returns its network in CIDR notation.
  String network() {
    return Subnet.of(Ip.parse(address).orElseThrow(), prefix).toString();
  }

  /// Whether the virtual IP is in the subnet of an interface.
  ///
  /// @param interfaceAddress the interface's address
  /// @param interfacePrefix the prefix length of the interface's subnet
  public boolean isInSubnetOf(String interfaceAddress, int interfacePrefix) {
    Optional<Ip> own = Ip.parse(address);
    return Ip.parse(interfaceAddress)
        .filter(at -> own.filter(Subnet.of(at, interfacePrefix)::contains).isPresent())
        .isPresent();
  }
}
