package futago.practice.lab;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Builds QEMU command lines.
final class QemuCommand {
  private static final String PROGRAM = "qemu-system-x86_64";

  /// QEMU's user-mode network, through which a node reaches the package repository.
  private static final String USER_NETWORK = "user,ipv6=off";

  private QemuCommand() {}

  /// Returns the command that starts a node in the background. QEMU runs in the host's network
  /// namespace, because only there can the second NIC reach the package repository. The taps are
  /// then moved into the lab's namespace and stay connected to QEMU.
  ///
  /// @param vmName the value of `-name`, which identifies the process
  /// @param taps the names of the tap devices that QEMU creates for the lab network and the
  ///   replication network; they disappear when QEMU exits
  static List<String> node(
      String vmName,
      LabNode node,
      LabFiles files,
      LabImage image,
      LabSettings settings,
      MachineType machine,
      List<String> taps)
      throws LabException {
    var argv = new ArrayList<String>(List.of(PROGRAM, "-name", vmName));
    argv.addAll(processor(machine));
    argv.addAll(List.of("-m", String.valueOf(settings.memoryMiB())));
    argv.addAll(List.of("-nodefaults", "-no-user-config", "-display", "none"));
    argv.addAll(
        kernel(image, "root=/dev/vda rw console=ttyS0 net.ifnames=0 quiet mitigations=off"));
    argv.addAll(
        List.of(
            "-chardev",
            "file,id=console,append=on,path=" + escape(files.console(node)),
            "-serial",
            "chardev:console",
            // Use a relative path, because a socket path is limited to 107 bytes.
            "-qmp",
            "unix:" + files.qmp(node).getFileName() + ",server=on,wait=off"));
    // Disable locking, because User Mode Linux locks the shared base image, which both only read.
    argv.addAll(drive(escape(files.rootDisk(node)), "qcow2,backing.file.locking=off"));
    argv.addAll(drive(escape(files.dataDisk(node)), "raw"));
    argv.addAll(card("lan", tap(taps.getFirst()), 1, node));
    argv.addAll(card("wan", userNetwork(files, node), 2, node));
    argv.addAll(card("cross", tap(taps.getLast()), 3, node));
    argv.addAll(
        List.of(
            "-device",
            "virtio-rng-pci",
            "-fw_cfg",
            "name=opt/futago/first-boot,file=" + escape(files.firstBoot(node)),
            "-pidfile",
            files.pid(node).toString(),
            "-daemonize"));
    return List.copyOf(argv);
  }

  /// Returns the command that boots a kernel in the foreground and powers it off immediately.
  static List<String> probe(LabImage image, MachineType machine) {
    var argv = new ArrayList<String>(List.of(PROGRAM));
    argv.addAll(processor(machine));
    argv.addAll(List.of("-m", "512", "-nodefaults", "-no-user-config", "-display", "none"));
    argv.addAll(kernel(image, "console=ttyS0 quiet panic=-1 rdinit=/bin/poweroff"));
    argv.addAll(List.of("-serial", "stdio", "-no-reboot"));
    return List.copyOf(argv);
  }

  /// Returns the command that connects a tap to the host's network without running a guest. It
  /// provides the same uplink that `node` gives the second NIC.
  ///
  /// The process is identified by the PID file {@link LabFiles#uplinkPid}.
  static List<String> uplink(String tap, LabNode node, LabFiles files) throws LabException {
    return List.of(
        PROGRAM,
        "-machine",
        "none",
        "-nodefaults",
        "-no-user-config",
        "-display",
        "none",
        "-netdev",
        userNetwork(files, node) + ",id=wan",
        "-netdev",
        tap(tap) + ",id=tap",
        "-netdev",
        "hubport,hubid=0,id=one,netdev=wan",
        "-netdev",
        "hubport,hubid=0,id=other,netdev=tap",
        "-pidfile",
        files.uplinkPid(node).toString(),
        "-daemonize");
  }

  private static String userNetwork(LabFiles files, LabNode node) throws LabException {
    return USER_NETWORK + SshPorts.of(files).forwarding(node);
  }

  private static List<String> processor(MachineType machine) {
    return List.of("-machine", "q35", "-accel", machine.accel, "-cpu", machine.cpu, "-smp", "1");
  }

  private static List<String> kernel(LabImage image, String arguments) {
    return List.of(
        "-kernel",
        image.kernel().toString(),
        "-initrd",
        image.initrd().toString(),
        "-append",
        arguments);
  }

  /// Uses `cache=unsafe`: skipping disk flushes makes the lab fast enough, although a power failure
  /// of the host can destroy the lab.
  private static List<String> drive(String file, String format) {
    return List.of("-drive", "if=virtio,cache=unsafe,format=" + format + ",file=" + file);
  }

  private static String tap(String name) {
    return "tap,ifname=" + name + ",script=no,downscript=no";
  }

  private static List<String> card(String id, String backend, int network, LabNode node) {
    return List.of(
        "-netdev",
        backend + ",id=" + id,
        "-device",
        "virtio-net-pci,romfile=,netdev=" + id + ",mac=" + LabNode.mac(network, node));
  }

  /// Doubles commas, because a single comma would start QEMU's next option.
  private static String escape(Path path) {
    return path.toString().replace(",", ",,");
  }
}
