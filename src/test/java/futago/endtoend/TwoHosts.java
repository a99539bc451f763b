package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Alice and bob, hosts of this machine's kernel with what is installed here, plugged into a
/// switch. What they keep outlives their power, but not this object.
final class TwoHosts implements AutoCloseable {
  static final Map<String, String> ADDRESSES =
      Map.of("alice", "192.168.137.101", "bob", "192.168.137.102");

  /// The database's file system gives up what it has not written yet (`EXT4_IOC_SHUTDOWN`).
  private static final String LOSE_UNWRITTEN =
      """
      ! grep -q '^/dev/drbd0 ' /proc/mounts ||
        perl -e '$how = pack("L", 2); sysopen(F, "/mnt/pgsql-data", 0) && ioctl(F, 0x8004587D, $how) or die $!'
      """;

  private final KernelNode network;
  private final Map<String, KernelNode> hosts = new LinkedHashMap<>();

  /// Switches both on.
  TwoHosts() throws IOException, InterruptedException {
    network = KernelNode.named("switch", script("network.sh"), "192.168.137.1/24");
    try {
      network.sh("ip addr add fd00::1/64 dev br0 nodad");
      powerOn("alice");
      powerOn("bob");
    } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  /// The same address or text with addresses, in IPv6.
  static String inSix(String text) {
    return text.replace("192.168.137.", "fd00::");
  }

  /// The switch, from which clients connect.
  KernelNode network() {
    return network;
  }

  /// One that is on.
  KernelNode host(String name) {
    KernelNode host = hosts.get(name);
    assertThat(host).as(name + " is on").isNotNull();
    return host;
  }

  /// Those that are on.
  List<String> on() {
    return List.copyOf(hosts.keySet());
  }

  static String peerOf(String name) {
    return name.equals("alice") ? "bob" : "alice";
  }

  /// Takes a host's power: its cable is silent, then it loses what it has not written, then it
  /// ends.
  void powerOff(String name) throws IOException, InterruptedException {
    network.sh("date >/mnt/drbd/%1$s.off; ip link set %1$s down".formatted(name));
    host(name).sh(LOSE_UNWRITTEN);
    hosts.remove(name).cutOff();
    network.sh("ip link delete " + name + " 2>/dev/null || true");
  }

  /// Gives a host its power. Nothing runs there yet.
  void powerOn(String name) throws IOException, InterruptedException {
    network.sh("rm -f /mnt/drbd/%1$s.* /mnt/drbd/*.missed".formatted(name));
    KernelNode host = network.beside(name, script("host.sh"));
    hosts.put(name, host);
    KernelNode.connect(network, name, host);
    network.sh("ip link set %1$s master br0 up".formatted(name));
    String address = ADDRESSES.get(name);
    host.sh(
        "ip addr add %s/24 brd + dev eth0; ip addr add %s/64 dev eth0 nodad; ip link set eth0 up"
            .formatted(address, inSix(address)));
    host.sh("ip route add default via 192.168.137.1");
  }

  /// Silently drops everything on a host's switch port except Corosync's messages, which stand for
  /// a replication cable.
  void breakClientPort(String name) throws IOException, InterruptedException {
    network.sh(
        """
        nft -f - <<END
        table bridge port {
          chain from {
            type filter hook prerouting priority 0
            iifname %1$s meta protocol ip udp dport 5405 accept
            iifname %1$s meta protocol ip drop
          }
        }
        END
        """
            .formatted(name));
  }

  void repairClientPort() throws IOException, InterruptedException {
    network.sh("nft delete table bridge port");
  }

  /// A file of the tests' own for these hosts.
  static String script(String name) {
    try (InputStream in = TwoHosts.class.getResourceAsStream("/native/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    try (network) {
      for (KernelNode host : hosts.values()) {
        host.cutOff();
      }
    }
  }
}
