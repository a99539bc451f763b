package futago.practice.lab;

import futago.command.Shell;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/// Generates the script that powers a node on. It is a script so that the node's fence device can
/// run it too.
///
/// @param files the lab's files
/// @param settings the lab's settings
/// @param namespace the lab's network
record NodeStartScript(LabFiles files, LabSettings settings, LabNamespace namespace) {
  /// Starts a command in the background and waits for its PID file, which the fence device uses to
  /// find the process.
  private static final String IN_BACKGROUND =
      """
      console=$0 pid=$1; shift
      setsid --fork "$@" >>"$console" 2>&1 </dev/null
      timeout 10 sh -c 'until [ -s "$0" ]; do sleep 0.1; done' "$pid" || { tail "$console"; exit 1; }
      """;

  /// Returns the node's tap on the lab network. The name is unique among the labs on this host.
  String tap(LabNode node) {
    return "fl" + unique(node);
  }

  /// Returns the node's tap on the replication network.
  String replicationTap(LabNode node) {
    return "flx" + unique(node);
  }

  /// Returns the node's tap on the uplink to the package repository. Only User Mode Linux needs it;
  /// QEMU handles the uplink internally.
  String uplinkTap(LabNode node) {
    return "flw" + unique(node);
  }

  /// Returns the shell script that starts the node on the host.
  String script(LabNode node, LabImage image, MachineType machine) throws LabException {
    var commands = new ArrayList<List<String>>();
    // QEMU creates its control socket with a relative path.
    commands.add(List.of("cd", files.directory().toString()));
    if (machine == MachineType.UML) {
      commands.addAll(taps(node));
      // User Mode Linux stores its PID in this directory. A killed instance leaves it behind, and
      // the PID might have been reused.
      commands.add(List.of("rm", "-rf", node.name()));
      commands.add(userModeLinux(node, image));
    } else {
      List<String> taps = List.of(tap(node), replicationTap(node));
      commands.add(QemuCommand.node(vmName(node), node, files, image, settings, machine, taps));
      taps.forEach(tap -> commands.add(namespace.moveTapCommand(tap)));
      commands.addAll(attachCommands(node));
    }
    return commands.stream().map(Shell::quote).collect(Collectors.joining("\n", "set -e\n", "\n"));
  }

  /// Returns the commands that create the taps. QEMU creates its own, but User Mode Linux needs
  /// existing ones.
  private List<List<String>> taps(LabNode node) throws LabException {
    String uplink = uplinkTap(node);
    var commands = new ArrayList<List<String>>();
    commands.add(namespace.unlessTapExists(uplink, QemuCommand.uplink(uplink, node, files)));
    commands.add(namespace.unlessTapExists(uplink, namespace.moveTapCommand(uplink)));
    commands.add(namespace.linkUpCommand(uplink));
    for (String tap : List.of(tap(node), replicationTap(node))) {
      commands.add(namespace.unlessTapExists(tap, namespace.createTapCommand(tap)));
    }
    commands.addAll(attachCommands(node));
    return commands;
  }

  private List<List<String>> attachCommands(LabNode node) {
    List<LabNode> nodes = LabNode.of(settings);
    // The witness is never partitioned, so its own taps stand in for those of a peer.
    LabNode other = nodes.contains(node) ? nodes.get(1 - node.index()) : node;
    return namespace.attachCommands(
        List.of(tap(node), replicationTap(node)), List.of(tap(other), replicationTap(other)));
  }

  private List<String> userModeLinux(LabNode node, LabImage image) {
    String console = files.console(node).toString();
    var argv = new ArrayList<>(List.of("sh", "-c", IN_BACKGROUND, console, node.name() + "/pid"));
    List<String> taps = List.of(tap(node), uplinkTap(node), replicationTap(node));
    argv.addAll(namespace.inside(UmlCommand.node(node, files, image, settings, taps)));
    return argv;
  }

  private String unique(LabNode node) {
    var unique = UUID.nameUUIDFromBytes(vmName(node).getBytes(StandardCharsets.UTF_8));
    return unique.toString().substring(0, 8) + node.index();
  }

  private String vmName(LabNode node) {
    return namespace.name() + "-" + node.name();
  }
}
