package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Two hosts in namespaces, alice and bob, that use the locally installed programs and share a
/// virtual switch. Their files survive a power-off, but not `close()`.
final class TwoHosts implements AutoCloseable {
  static final Map<String, String> ADDRESSES =
      Map.of("alice", "192.168.137.101", "bob", "192.168.137.102");

  /// Makes the data file system discard its unflushed writes (`EXT4_IOC_SHUTDOWN`).
  private static final String LOSE_UNWRITTEN =
      """
      ! grep -q '^/dev/drbd0 ' /proc/mounts ||
        perl -e '$how = pack("L", 2); sysopen(F, "/mnt/pgsql-data", 0) && ioctl(F, 0x8004587D, $how) or die $!'
      """;

  private final KernelNode network;
  private final Map<String, KernelNode> hosts = new LinkedHashMap<>();

  /// Creates the switch and powers on both hosts.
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

  /// Replaces the lab's IPv4 addresses in the text with their IPv6 equivalents.
  static String toIpv6(String text) {
    return text.replace("192.168.137.", "fd00::");
  }

  /// The switch, from which clients connect.
  KernelNode network() {
    return network;
  }

  /// Returns the named host, which must be powered on.
  KernelNode host(String name) {
    KernelNode host = hosts.get(name);
    assertThat(host).as(name + " is on").isNotNull();
    return host;
  }

  /// Returns the names of the hosts that are powered on.
  List<String> on() {
    return List.copyOf(hosts.keySet());
  }

  /// Starts sshd on the hosts, for a new key in this home directory. The logins skip this machine's
  /// own `.bashrc`.
  void openToSsh(Path home) throws Exception {
    Path key = Files.createDirectory(home.resolve(".ssh")).resolve("id_ed25519");
    assertThat(
            new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString())
                .start()
                .waitFor())
        .isZero();
    String known = Files.readString(Path.of(key + ".pub")).strip();
    for (String host : on()) {
      host(host)
          .sh(
              """
              ssh-keygen -A
              mkdir -p /run/sshd
              echo '%s' >/etc/ssh/futago
              /usr/sbin/sshd -o AuthorizedKeysFile=/etc/ssh/futago -o PermitRootLogin=yes -o SetEnv=HOME=/run/sshd
              """
                  .formatted(known));
    }
  }

  static String peerOf(String name) {
    return name.equals("alice") ? "bob" : "alice";
  }

  /// Simulates a power failure: takes the link down, discards unflushed writes, then kills all
  /// processes.
  void powerOff(String name) throws IOException, InterruptedException {
    network.sh("date >/mnt/drbd/%1$s.off; ip link set %1$s down".formatted(name));
    host(name).sh(LOSE_UNWRITTEN);
    hosts.remove(name).cutOff();
    network.sh("ip link delete " + name + " 2>/dev/null || true");
  }

  /// Powers on a host without starting any services.
  void powerOn(String name) throws IOException, InterruptedException {
    network.sh("rm -f /mnt/drbd/%1$s.* /mnt/drbd/*.missed".formatted(name));
    KernelNode host = network.newSibling(name, script("host.sh"));
    hosts.put(name, host);
    KernelNode.connect(network, name, host);
    network.sh("ip link set %1$s master br0 up".formatted(name));
    String address = ADDRESSES.get(name);
    host.sh(
        "ip addr add %s/24 brd + dev eth0; ip addr add %s/64 dev eth0 nodad; ip link set eth0 up"
            .formatted(address, toIpv6(address)));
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

  /// Reads a test resource for these hosts from `/native`.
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
