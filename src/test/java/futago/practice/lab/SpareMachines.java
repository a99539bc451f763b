package futago.practice.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Additional blank machines in a running lab, each with a fence device, for replacing a node.
public final class SpareMachines implements AutoCloseable {
  private final LabSettings settings;
  private final LabFiles files;
  private final LabNamespace namespace;
  private final LabRecord record;
  private final LabImage image;

  /// The names of all machines by index. The witness has index 2, whether or not it exists.
  private final List<String> names;

  public SpareMachines(Lab lab, LabHome home) throws LabException {
    this.settings = lab.settings();
    this.files = lab.files();
    this.namespace = LabNamespace.of(settings.name(), files);
    this.record = LabRecord.read(files).orElseThrow();
    this.image = new LabImage(home.images().resolve(record.imageId()));
    this.names = new ArrayList<>(settings.nodeNames());
    names.add(LabNode.witness(settings).name());
  }

  /// The addresses of a spare machine.
  public record Addresses(String cluster, String replication, String fenceDevice) {}

  /// Creates a machine and boots it.
  ///
  /// @param interfaceName the name of its interface in the cluster network, with four characters
  public Addresses add(String name, String interfaceName)
      throws LabException, IOException, InterruptedException {
    names.add(name);
    LabNode machine = machine(name);
    var preparation = new NodePreparation(files, settings);
    preparation.node(machine, image, record.machine());
    Path firstBoot = files.firstBoot(machine);
    Files.writeString(firstBoot, Files.readString(firstBoot).replace("eth0", interfaceName));
    preparation.knownHosts(
        names.stream()
            .map(this::machine)
            .filter(each -> Files.exists(files.hostKey(each)))
            .toList());
    new NodePower(files, settings, namespace, NodePower.BOOT_TIMEOUT, _ -> {})
        .powerOn(machine, image, record.machine());

    LabNetwork network = settings.network();
    for (int index = settings.nodeNames().size(); index < names.size(); index++) {
      String address = network.fenceDevice(index) + "/" + network.prefix();
      LocalCommand.require(
          LocalCommand.SHORT_TIMEOUT,
          List.of("ip", "-n", namespace.name(), "addr", "replace", address, "dev", "br0"));
    }
    fenceDevices().startAll();
    return new Addresses(
        machine.address(),
        network.replicationAddress(machine.index()),
        network.fenceDevice(machine.index()));
  }

  /// Returns the command that runs a shell command on any machine of the lab.
  public List<String> sshCommand(String name, String command) {
    return new SshAccess(namespace, files).command(machine(name), List.of(command));
  }

  private LabNode machine(String name) {
    int index = names.indexOf(name);
    return index == LabNode.witness(settings).index()
        ? LabNode.witness(settings)
        : new LabNode(index, name, settings.network().node(index));
  }

  private LabFenceDevices fenceDevices() {
    var all =
        new LabSettings(
            settings.name(),
            settings.suite(),
            names,
            settings.network(),
            settings.memoryMiB(),
            settings.dataDiskMiB(),
            settings.mirror(),
            settings.machine());
    return new LabFenceDevices(files, all, namespace, _ -> {});
  }

  /// Stops the fence devices. Taking the lab down powers off the machines.
  @Override
  public void close() throws LabException {
    try {
      fenceDevices().stopAll();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
