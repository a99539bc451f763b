package futago.practice.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Builds User Mode Linux command lines.
final class UmlCommand {
  private UmlCommand() {}

  /// Returns the command that runs a node until it powers off. The taps must already exist.
  ///
  /// @param taps the taps for the lab network, the uplink to the package repository and the
  ///   replication network
  static List<String> node(
      LabNode node, LabFiles files, LabImage image, LabSettings settings, List<String> taps) {
    return Stream.concat(
            start(image, files.directory(), node.name(), settings.memoryMiB()),
            Stream.of(
                // The `t` flag disables TRIM, because discards would be issued in many small
                // requests.
                "ubd0t=" + files.umlDisk(node) + "," + image.disk(),
                "ubd1t=" + files.dataDisk(node),
                "ubd2r=" + files.firstBoot(node),
                "futago.node=" + processorOf(node, settings),
                "rw",
                "net.ifnames=0",
                // Large, unsegmented TCP packets pass between the nodes and would be dropped
                // without `gro`.
                card(0, node, "tap,gro=1", taps.get(0)),
                card(1, node, "raw", taps.get(1)),
                card(2, node, "tap,gro=1", taps.get(2))))
        .toList();
  }

  /// Returns the command that boots a kernel in the foreground and powers it off immediately.
  static List<String> probe(LabImage image) {
    return Stream.concat(
            start(image, image.directory(), "probe", 128),
            Stream.of("ubd0r=" + image.disk(), "ro", "init=/sbin/poweroff", "--", "-ff"))
        .toList();
  }

  /// Returns the arguments that all invocations share.
  ///
  /// @param directory the parent of the directory `name`, in which User Mode Linux stores its PID
  private static Stream<String> start(LabImage image, Path directory, String name, int memoryMiB) {
    return Stream.of(
        image.uml().toString(),
        "uml_dir=" + directory + "/",
        "umid=" + name,
        "mem=" + memoryMiB + "M",
        // Halves the cost of starting a process.
        "seccomp=on",
        // Prevents the guest from mounting the host's files.
        "hostfs=/dev/null",
        "console=tty0",
        "con=null",
        "con0=null,fd:1",
        "ssl=null",
        "quiet",
        "root=/dev/ubda");
  }

  /// With two processors, the witness shares the second node's, because the first node is usually
  /// the active one and needs all of its own.
  private static int processorOf(LabNode node, LabSettings settings) {
    boolean isWitness = node.index() == LabNode.witness(settings).index();
    return isWitness && Runtime.getRuntime().availableProcessors() == 2 ? 1 : node.index();
  }

  private static String card(int number, LabNode node, String transport, String tap) {
    return "vec%d:transport=%s,ifname=%s,mac=%s"
        .formatted(number, transport, tap, LabNode.mac(number + 1, node));
  }
}
