package futago.endtoend;

/// Builds shell commands that make a node drop incoming packets. They use `tc` because the User
/// Mode Linux kernel does not support IPv4 `nft` rules.
final class PacketDrops {
  /// Removes the filters that `begin` added.
  static final String END = "for link in eth0 eth2; do tc qdisc del dev $link clsact; done";

  private PacketDrops() {}

  /// Returns the command that starts dropping packets.
  ///
  /// @param matches the packets to drop, each in `tc-flower(8)` syntax
  static String begin(String... matches) {
    var script =
        new StringBuilder("set -e; for link in eth0 eth2; do tc qdisc add dev $link clsact");
    for (String match : matches) {
      script.append(
          "; tc filter add dev $link ingress protocol ip flower " + match + " action drop");
    }
    return script.append("; done").toString();
  }
}
