package futago.practice.workshop;

import futago.command.Template;
import futago.local.Directories;
import futago.local.PrivateFiles;
import futago.spec.ClusterSpec;
import futago.spec.DiskSpec;
import futago.spec.DrbdSpec;
import futago.spec.ExampleSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.PostgresqlSpec;
import futago.spec.SpecWriter;
import futago.spec.SshSpec;
import futago.spec.VirtualIp;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Two real machines on a computer that cannot run the lab: a Vagrantfile for VirtualBox, and the
/// matching `cluster.json`.
public final class VagrantRecipe {
  private static final String VAGRANTFILE = "Vagrantfile";

  /// By default, VirtualBox allows host-only networks only in 192.168.56.0/21. Its DHCP server uses
  /// the addresses from 192.168.56.100.
  private static final String NETWORK = "192.168.56.0/24";

  private static final String INTERFACE = "eth1";

  private VagrantRecipe() {}

  /// Writes both files, and returns what to do next.
  ///
  /// @throws FileAlreadyExistsException if one of them exists; nothing is written then
  public static Message writeTo(Path directory) throws IOException {
    Path absolute = directory.toAbsolutePath().normalize();
    Path vagrantfile = absolute.resolve(VAGRANTFILE);
    Path specFile = absolute.resolve("cluster.json");
    for (Path file : List.of(vagrantfile, specFile)) {
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        throw new FileAlreadyExistsException(file.toString());
      }
    }
    ClusterSpec spec = spec(absolute);
    Directories.create(absolute);
    PrivateFiles.writeNew(vagrantfile, vagrantfile(spec));
    PrivateFiles.writeNew(specFile, SpecWriter.write(spec));
    return Message.of("cli.init.vagrant-done", absolute.toString());
  }

  private static ClusterSpec spec(Path directory) {
    ClusterSpec example = ExampleSpec.template(PlatformName.DEBIAN_COROSYNC);
    DrbdSpec drbd = example.drbd();
    // An image file spares the machines a second disk.
    var disk = new DiskSpec.Image("/srv/images/pgsql-data.img", 2048);
    return new ClusterSpec(
        example.name(),
        List.of(node("alice", "192.168.56.11", directory), node("bob", "192.168.56.12", directory)),
        new VirtualIp("192.168.56.20", 24),
        new DrbdSpec(
            drbd.resource(),
            drbd.device(),
            drbd.port(),
            drbd.mount(),
            disk,
            drbd.resyncRate(),
            drbd.tunnel()),
        new PostgresqlSpec(
            "17", example.postgresql().port(), List.of(NETWORK), example.postgresql().access()),
        example.pacemaker(),
        example.platform());
  }

  /// Vagrant generates a key for each machine when it first starts it.
  private static NodeSpec node(String name, String address, Path directory) {
    Path key = directory.resolve(".vagrant", "machines", name, "virtualbox", "private_key");
    var login =
        new SshSpec(
            address,
            Optional.empty(),
            Optional.of("vagrant"),
            Optional.of(key.toString()),
            Optional.empty(),
            true);
    return new NodeSpec(name, address, INTERFACE, login, Optional.empty());
  }

  private static String vagrantfile(ClusterSpec spec) {
    List<Map<String, String>> nodes =
        spec.nodes().stream()
            .map(node -> Map.of("name", node.name(), "address", node.address()))
            .toList();
    return Template.render(
        "vagrant/" + VAGRANTFILE,
        Map.of("nodes", nodes, "network", NETWORK, "interface", INTERFACE));
  }
}
