package futago.practice.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Creates what the nodes of a new lab need before their first boot: keys, the first-boot script
/// and disks.
final class NodePreparation {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final LabFiles files;
  private final LabSettings settings;

  NodePreparation(LabFiles files, LabSettings settings) {
    this.files = files;
    this.settings = settings;
  }

  /// Generates the SSH key for logging in to the nodes.
  void identity() throws LabException, InterruptedException {
    keyPair(files.identity(), "futago-lab-" + settings.name());
  }

  /// Creates a node's host key, first-boot script and disks.
  ///
  /// @param machine the machine type that will run the node
  void node(LabNode node, LabImage image, MachineType machine)
      throws IOException, LabException, InterruptedException {
    keyPair(files.hostKey(node), "root@" + node.name());
    Resources.write(files.firstBoot(node), firstBoot(node), "rw-------");
    blankDisks(node, image, machine);
  }

  /// Creates the disks of a node that is off, in place of any that it has.
  void blankDisks(LabNode node, LabImage image, MachineType machine)
      throws IOException, LabException, InterruptedException {
    Files.deleteIfExists(files.rootDisk(node));
    if (machine != MachineType.UML) {
      qemuImg(
          "create",
          "-q",
          "-f",
          "qcow2",
          "-F",
          image.disk().toString().endsWith(".raw") ? "raw" : "qcow2",
          "-b",
          image.disk().toString(),
          files.rootDisk(node).toString());
    }
    qemuImg(
        "create", "-q", "-f", "raw", files.dataDisk(node).toString(), settings.dataDiskMiB() + "M");
  }

  /// Writes the nodes' host keys to `known_hosts`.
  void knownHosts(List<LabNode> nodes) throws IOException, LabException {
    var ports = SshPorts.of(files);
    var lines = new StringBuilder();
    for (LabNode node : nodes) {
      String key = Files.readString(LabFiles.publicKey(files.hostKey(node))).strip();
      String withoutComment = key.replaceFirst("^(\\S+ \\S+) .*$", "$1");
      lines.append(node.address()).append(' ').append(withoutComment).append('\n');
      if (ports.isRootless()) {
        lines.append("[%s]:%d %s\n".formatted(ports.host(node), ports.port(node), withoutComment));
      }
    }
    Resources.write(files.knownHosts(), lines.toString(), "rw-r--r--");
  }

  private String firstBoot(LabNode node) throws IOException {
    String script =
        Resources.fill(
            Resources.read("first-boot.sh"),
            Map.of(
                "name", node.name(),
                "address", node.address(),
                "cross", settings.network().replicationAddress(node.index()),
                "prefix", String.valueOf(settings.network().prefix()),
                "authorizedKey", Files.readString(LabFiles.publicKey(files.identity())).strip(),
                "hostKey", Files.readString(files.hostKey(node)).strip(),
                "hostPublicKey",
                    Files.readString(LabFiles.publicKey(files.hostKey(node))).strip()));
    // User Mode Linux reads the script as a disk, so pad it to a whole number of sectors.
    int sector = 512;
    return script + "\n".repeat(sector - script.getBytes(StandardCharsets.UTF_8).length % sector);
  }

  private static void keyPair(Path key, String comment) throws LabException, InterruptedException {
    LocalCommand.require(
        TIMEOUT,
        List.of(
            "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", comment, "-f", key.toString()));
  }

  private static void qemuImg(String... arguments) throws LabException, InterruptedException {
    LocalCommand.require(
        TIMEOUT, Stream.concat(Stream.of("qemu-img"), Stream.of(arguments)).toList());
  }
}
