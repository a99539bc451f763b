package futago.spec;

import java.util.Optional;

/// Compares networks in CIDR notation. An invalid network matches nothing.
public final class Networks {
  private Networks() {}

  /// Whether the text is an IPv4 or IPv6 address.
  public static boolean isAddress(String text) {
    return Ip.parse(text).isPresent();
  }

  /// Whether every address of `inner` is in `outer`.
  public static boolean covers(String outer, String inner) {
    return NetworkRules.network(outer)
        .flatMap(large ->
            NetworkRules.network(inner)
                .map(small -> large.contains(small.network()) && large.contains(small.last())))
        .orElse(false);
  }

  /// Converts an address and a netmask, such as `255.255.0.0`, to CIDR notation; empty for a host
  /// name.
  public static Optional<String> ofMask(String address, String mask) {
    return Ip.parse(address)
        .flatMap(
            ip -> Ip.parse(mask).map(bits -> Subnet.of(ip, bits.bits().bitCount()).toString()));
  }

  /// Whether two strings denote the same address, regardless of notation.
  public static boolean isSameAddress(String one, String other) {
    return Ip.parse(one).isPresent() && Ip.parse(one).equals(Ip.parse(other));
  }

  /// Whether two networks have an address in common.
  public static boolean overlap(String one, String other) {
    return covers(one, other) || covers(other, one);
  }
}
