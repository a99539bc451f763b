package futago.lab;

import futago.text.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A lab's own network: a network namespace with a bridge, to which the nodes' taps are connected
/// and on which this computer has an address. All of the lab's traffic stays in it; nothing of it
/// can be seen from, or disturb, this computer's other networks.
///
/// @param name the namespace
/// @param owner the lab's directory, kept as the bridge's alias: two homes must not share a lab
record LabNamespace(String name, Path owner) {
  private static final String BRIDGE = "br0";

  /// Joins the two nodes alone.
  private static final String CROSS = "br1";

  private static final String AS_THE_OTHER =
      "bridge -n \"$0\" -d link show dev \"$1\" 2>/dev/null | grep -q 'isolated on' || exit 0;"
          + " bridge -n \"$0\" link set dev \"$2\" isolated on";

  private static final String UNLESS_THERE =
      "tap=$1; shift; ip -n \"$0\" link show dev \"$tap\" >/dev/null 2>&1 || exec \"$@\"";

  private static final Path NAMESPACES = Path.of("/run/netns");

  static LabNamespace of(String lab, LabFiles files) {
    return new LabNamespace("futago-" + lab, files.directory());
  }

  boolean exists() {
    return Files.exists(NAMESPACES.resolve(name));
  }

  /// The command with this computer's part of it run inside the lab's network.
  List<String> inside(List<String> command) {
    return Stream.concat(Stream.of("ip", "netns", "exec", name), command.stream()).toList();
  }

  /// Makes the network; does nothing where it is already there.
  void create(LabNetwork network) throws LabException, InterruptedException {
    refuseForeign();
    if (!exists() || !holds(BRIDGE)) {
      createAnew(network);
    }
    inNamespace("link", "set", BRIDGE, "up");
    if (!Files.exists(computer())) {
      require("ip", "netns", "attach", outside(), String.valueOf(ProcessHandle.current().pid()));
    }
    if (!holds(CROSS)) {
      inNamespace("link", "add", CROSS, "type", "bridge");
    }
    inNamespace("link", "set", CROSS, "up");
    for (int index = 0; index < 2; index++) {
      String address = network.powerSwitch(index) + "/" + network.prefix();
      inNamespace("addr", "replace", address, "dev", BRIDGE);
    }
  }

  /// The command run in this computer's own network, also by somebody who is in the lab's. A lab
  /// that an older Futago has made knows no way there.
  List<String> outside(List<String> command) {
    return Files.exists(computer())
        ? Stream.concat(Stream.of("nsenter", "--net=" + computer()), command.stream()).toList()
        : command;
  }

  /// This computer's own network, for what runs in the lab's and has to start something outside.
  Path computer() {
    return NAMESPACES.resolve(outside());
  }

  private String outside() {
    return name + "-computer";
  }

  private void createAnew(LabNetwork network) throws LabException, InterruptedException {
    delete();
    var ports = SshPorts.of(new LabFiles(owner));
    if (ports.exist()) {
      // An ordinary user's lab is in a network of its own already.
      require("ip", "netns", "attach", name, String.valueOf(ProcessHandle.current().pid()));
      ports.open();
    } else {
      require("ip", "netns", "add", name);
    }
    // IPv6 off: whoever resolves or scans in here is to see the lab's addresses only.
    LocalCommand.require(
        LocalCommand.SHORT,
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
    // Last, so that a bridge of this name is a finished one.
    inNamespace("link", "set", BRIDGE + "-new", "name", BRIDGE);
  }

  /// The command that takes a tap which QEMU has made in this computer's own namespace. QEMU keeps
  /// it open all along.
  List<String> adopting(String tap) {
    return List.of("ip", "link", "set", tap, "netns", name);
  }

  /// The command that makes a tap here, for somebody who is going to open it.
  List<String> making(String tap) {
    return List.of("ip", "-n", name, "tuntap", "add", "dev", tap, "mode", "tap", "vnet_hdr");
  }

  /// A command for where a tap is not here yet.
  List<String> unlessThere(String tap, List<String> command) {
    return Stream.concat(Stream.of("sh", "-c", UNLESS_THERE, name, tap), command.stream()).toList();
  }

  /// The commands that connect the taps of a node to their bridges. Nodes that were parted stay so.
  ///
  /// @param taps for the lab's network and the second one
  /// @param others those of the other node
  List<List<String>> connecting(List<String> taps, List<String> others) {
    var commands = new ArrayList<List<String>>();
    for (int i = 0; i < 2; i++) {
      String tap = taps.get(i);
      commands.add(
          List.of("ip", "-n", name, "link", "set", tap, "master", i == 0 ? BRIDGE : CROSS));
      commands.add(List.of("sh", "-c", AS_THE_OTHER, name, others.get(i), tap));
      commands.add(raising(tap));
    }
    return List.copyOf(commands);
  }

  /// The command that plugs a tap in.
  List<String> raising(String tap) {
    return List.of("ip", "-n", name, "link", "set", tap, "up");
  }

  /// Keeps a tap from the other node's, while this computer still reaches it; or no longer.
  void isolate(String tap, boolean isolated) throws LabException, InterruptedException {
    require("bridge", "-n", name, "link", "set", "dev", tap, "isolated", isolated ? "on" : "off");
  }

  /// Connects or cuts a node's link.
  void setLink(String tap, boolean up) throws LabException, InterruptedException {
    inNamespace("link", "set", tap, up ? "up" : "down");
  }

  /// Whether the bridge delivers packets to a port, whose link stays up. A port that has learned no
  /// address and is left out of flooding receives nothing.
  void setForwarding(String tap, boolean forwarding) throws LabException, InterruptedException {
    String flags = "learning %1$s flood %1$s mcast_flood %1$s bcast_flood %1$s fdb_flush";
    String command = "link set " + tap + " type bridge_slave " + flags;
    inNamespace(command.formatted(forwarding ? "on" : "off").split(" ", -1));
  }

  /// Whether a device is here, up or down.
  boolean holds(String device) throws LabException, InterruptedException {
    return LocalCommand.run(
            LocalCommand.SHORT, List.of("ip", "-n", name, "link", "show", "dev", device))
        .succeeded();
  }

  /// Whether a tap is here and up.
  boolean isUp(String tap) throws LabException, InterruptedException {
    var result =
        LocalCommand.run(
            LocalCommand.SHORT, List.of("ip", "-n", name, "-o", "link", "show", "dev", tap, "up"));
    return result.succeeded() && !result.output().isEmpty();
  }

  /// Removes the network and all devices in it; does nothing where there is none.
  void delete() throws LabException, InterruptedException {
    if (exists()) {
      refuseForeign();
      require("ip", "netns", "del", name);
    }
    // Its name alone goes.
    if (Files.exists(computer())) {
      require("ip", "netns", "del", outside());
    }
  }

  private void refuseForeign() throws LabException, InterruptedException {
    if (!exists()) {
      return;
    }
    // A namespace without a bridge is one that a crash left half made.
    var links = LocalCommand.require(LocalCommand.SHORT, List.of("ip", "-n", name, "link", "show"));
    boolean foreign =
        links.contains(": " + BRIDGE + ":")
            && links.lines().map(String::strip).noneMatch(("alias " + alias())::equals);
    if (foreign) {
      throw new LabException(
          Message.of("lab.foreignNamespace", name), Message.of("lab.foreignNamespace.cure", name));
    }
  }

  /// The kernel keeps up to 255 bytes.
  private String alias() {
    String path = owner.toString();
    return path.substring(Math.max(0, path.length() - 200));
  }

  private void inNamespace(String... arguments) throws LabException, InterruptedException {
    require(
        Stream.concat(Stream.of("ip", "-n", name), Stream.of(arguments)).toArray(String[]::new));
  }

  private static void require(String... argv) throws LabException, InterruptedException {
    LocalCommand.require(LocalCommand.SHORT, List.of(argv));
  }
}
