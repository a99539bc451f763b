package futago.practice.lab;

import futago.text.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A lab's private network: a network namespace with a bridge that connects the nodes' tap devices
/// and has an address for the host. All lab traffic stays in the namespace, so it is invisible to
/// the host's other networks and cannot disturb them.
///
/// @param name the name of the namespace
/// @param owner the lab's directory, stored as the bridge's alias so that two lab homes cannot
///   share a namespace
record LabNamespace(String name, Path owner) {
  private static final String BRIDGE = "br0";

  /// The bridge of the replication network, which connects only the two nodes.
  private static final String REPLICATION_BRIDGE = "br1";

  private static final String COPY_ISOLATION =
      "bridge -n \"$0\" -d link show dev \"$1\" 2>/dev/null | grep -q 'isolated on' || exit 0;"
          + " bridge -n \"$0\" link set dev \"$2\" isolated on";

  private static final String UNLESS_TAP_EXISTS =
      "tap=$1; shift; ip -n \"$0\" link show dev \"$tap\" >/dev/null 2>&1 || exec \"$@\"";

  private static final Path NAMESPACES = Path.of("/run/netns");

  static LabNamespace of(String lab, LabFiles files) {
    return new LabNamespace("futago-" + lab, files.directory());
  }

  boolean exists() {
    return Files.exists(NAMESPACES.resolve(name));
  }

  /// Wraps a command so that it runs in the lab's network namespace.
  List<String> inside(List<String> command) {
    return Stream.concat(Stream.of("ip", "netns", "exec", name), command.stream()).toList();
  }

  /// Creates the network, or the parts of it that are missing.
  void create(LabNetwork network) throws LabException, InterruptedException {
    refuseForeign();
    if (!exists() || !hasDevice(BRIDGE)) {
      recreate(network);
    }
    inNamespace("link", "set", BRIDGE, "up");
    if (!Files.exists(hostNamespace())) {
      require("ip", "netns", "attach", outside(), String.valueOf(ProcessHandle.current().pid()));
    }
    if (!hasDevice(REPLICATION_BRIDGE)) {
      inNamespace("link", "add", REPLICATION_BRIDGE, "type", "bridge");
    }
    inNamespace("link", "set", REPLICATION_BRIDGE, "up");
    for (int index = 0; index < 2; index++) {
      String address = network.fenceDevice(index) + "/" + network.prefix();
      inNamespace("addr", "replace", address, "dev", BRIDGE);
    }
  }

  /// Wraps a command so that it runs in the host's network namespace, even if the caller is in the
  /// lab's. A lab created by an older release has no reference to the host's namespace, so the
  /// command is returned unchanged.
  List<String> outside(List<String> command) {
    return Files.exists(hostNamespace())
        ? Stream.concat(Stream.of("nsenter", "--net=" + hostNamespace()), command.stream()).toList()
        : command;
  }

  /// Returns the path of the host's network namespace, for processes in the lab that must start
  /// something outside it.
  Path hostNamespace() {
    return NAMESPACES.resolve(outside());
  }

  private String outside() {
    return name + "-computer";
  }

  private void recreate(LabNetwork network) throws LabException, InterruptedException {
    delete();
    var ports = SshPorts.of(new LabFiles(owner));
    if (ports.isRootless()) {
      // A rootless lab already runs in its own network namespace.
      require("ip", "netns", "attach", name, String.valueOf(ProcessHandle.current().pid()));
      ports.open();
    } else {
      require("ip", "netns", "add", name);
    }
    // Disable IPv6, so that name resolution and scans in the lab see only the lab's addresses.
    LocalCommand.require(
        LocalCommand.SHORT_TIMEOUT,
        inside(
            List.of(
                "sh",
                "-c",
                "for f in /proc/sys/net/ipv6/conf/*/disable_ipv6; do"
                    + " [ ! -e \"$f\" ] || echo 1 >\"$f\"; done")));
    inNamespace("link", "set", "lo", "up");
    inNamespace("link", "add", BRIDGE + "-new", "type", "bridge");
    inNamespace("link", "set", BRIDGE + "-new", "alias", alias());
    inNamespace("addr", "add", network.host() + "/" + network.prefix(), "dev", BRIDGE + "-new");
    // Rename last, so that a bridge with the final name is always fully configured.
    inNamespace("link", "set", BRIDGE + "-new", "name", BRIDGE);
  }

  /// Returns the command that moves a tap from the host's namespace, where QEMU created it, into
  /// the lab's. QEMU keeps the tap open throughout.
  List<String> moveTapCommand(String tap) {
    return List.of("ip", "link", "set", tap, "netns", name);
  }

  /// Returns the command that creates a tap in this namespace, for a process that opens it later.
  List<String> createTapCommand(String tap) {
    return List.of("ip", "-n", name, "tuntap", "add", "dev", tap, "mode", "tap", "vnet_hdr");
  }

  /// Wraps a command so that it runs only if the tap is not yet in this namespace.
  List<String> unlessTapExists(String tap, List<String> command) {
    return Stream.concat(Stream.of("sh", "-c", UNLESS_TAP_EXISTS, name, tap), command.stream())
        .toList();
  }

  /// Returns the commands that attach a node's taps to their bridges. An existing network partition
  /// is preserved.
  ///
  /// @param taps the node's taps for the lab network and the replication network
  /// @param others the peer's taps, in the same order
  List<List<String>> attachCommands(List<String> taps, List<String> others) {
    var commands = new ArrayList<List<String>>();
    for (int i = 0; i < 2; i++) {
      String tap = taps.get(i);
      commands.add(
          List.of(
              "ip",
              "-n",
              name,
              "link",
              "set",
              tap,
              "master",
              i == 0 ? BRIDGE : REPLICATION_BRIDGE));
      commands.add(List.of("sh", "-c", COPY_ISOLATION, name, others.get(i), tap));
      commands.add(linkUpCommand(tap));
    }
    return List.copyOf(commands);
  }

  /// Returns the command that brings a tap up.
  List<String> linkUpCommand(String tap) {
    return List.of("ip", "-n", name, "link", "set", tap, "up");
  }

  /// Isolates a tap from the peer's tap, or ends the isolation. The host can reach the tap either
  /// way.
  void isolate(String tap, boolean isolated) throws LabException, InterruptedException {
    require("bridge", "-n", name, "link", "set", "dev", tap, "isolated", isolated ? "on" : "off");
  }

  /// Sets whether the bridge delivers packets to a port, while the link stays up. A port that has
  /// learned no address and is excluded from flooding receives nothing.
  void setForwarding(String tap, boolean forwarding) throws LabException, InterruptedException {
    String flags = "learning %1$s flood %1$s mcast_flood %1$s bcast_flood %1$s fdb_flush";
    String command = "link set " + tap + " type bridge_slave " + flags;
    inNamespace(command.formatted(forwarding ? "on" : "off").split(" ", -1));
  }

  /// Whether a device exists in this namespace, up or down.
  boolean hasDevice(String device) throws LabException, InterruptedException {
    return LocalCommand.run(
            LocalCommand.SHORT_TIMEOUT, List.of("ip", "-n", name, "link", "show", "dev", device))
        .succeeded();
  }

  /// Whether a tap exists in this namespace and is up.
  boolean isUp(String tap) throws LabException, InterruptedException {
    var result =
        LocalCommand.run(
            LocalCommand.SHORT_TIMEOUT,
            List.of("ip", "-n", name, "-o", "link", "show", "dev", tap, "up"));
    return result.succeeded() && !result.output().isEmpty();
  }

  /// Deletes the namespace and all of its devices, if it exists.
  void delete() throws LabException, InterruptedException {
    if (exists()) {
      refuseForeign();
      require("ip", "netns", "del", name);
    }
    // This removes only the name, not the host's namespace.
    if (Files.exists(hostNamespace())) {
      require("ip", "netns", "del", outside());
    }
  }

  private void refuseForeign() throws LabException, InterruptedException {
    if (!exists()) {
      return;
    }
    // A namespace without a bridge was left incomplete by a crash and belongs to no other lab.
    var links =
        LocalCommand.require(LocalCommand.SHORT_TIMEOUT, List.of("ip", "-n", name, "link", "show"));
    boolean foreign =
        links.contains(": " + BRIDGE + ":")
            && links.lines().map(String::strip).noneMatch(("alias " + alias())::equals);
    if (foreign) {
      throw new LabException(
          Message.of("lab.foreignNamespace", name), Message.of("lab.foreignNamespace.cure", name));
    }
  }

  /// Returns the end of the owner's path, because the kernel limits an alias to 255 bytes.
  private String alias() {
    String path = owner.toString();
    return path.substring(Math.max(0, path.length() - 200));
  }

  private void inNamespace(String... arguments) throws LabException, InterruptedException {
    require(
        Stream.concat(Stream.of("ip", "-n", name), Stream.of(arguments)).toArray(String[]::new));
  }

  private static void require(String... argv) throws LabException, InterruptedException {
    LocalCommand.require(LocalCommand.SHORT_TIMEOUT, List.of(argv));
  }
}
