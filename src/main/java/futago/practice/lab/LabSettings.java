package futago.practice.lab;

import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The requested configuration of a lab.
///
/// @param name the lab's name, from which the names of its namespace and directory are derived
/// @param suite the Debian release of both nodes
/// @param nodeNames two host names
/// @param network the lab's private network
/// @param memoryMiB the memory of each node
/// @param dataDiskMiB the size of each node's data disk, `/dev/vdb`
/// @param mirror the package repository for building the image and for the nodes; if empty, the one
///   that the host's apt uses
/// @param machine the machine type that runs the nodes; if empty, the fastest that works
public record LabSettings(
    String name,
    Suite suite,
    List<String> nodeNames,
    LabNetwork network,
    int memoryMiB,
    int dataDiskMiB,
    Optional<String> mirror,
    Optional<MachineType> machine) {
  /// The name of the lab if none is specified.
  public static final String DEFAULT_NAME = "lab";

  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,30}");
  private static final Pattern HOST_NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
  private static final Pattern MIRROR = Pattern.compile("https?://[\\w.:/%~@-]+");

  public LabSettings {
    nodeNames = List.copyOf(nodeNames);
  }

  /// Returns the default settings: Debian 13, with the nodes alice and bob.
  public static LabSettings defaults(String name) {
    return new LabSettings(
        name,
        Suite.TRIXIE,
        List.of("alice", "bob"),
        LabNetwork.DEFAULT,
        1024,
        1024,
        Optional.empty(),
        Optional.empty());
  }

  /// Returns a copy of these settings with a different Debian release.
  public LabSettings withSuite(Suite other) {
    return new LabSettings(
        name, other, nodeNames, network, memoryMiB, dataDiskMiB, mirror, machine);
  }

  /// Returns all validation errors; empty if the settings are valid.
  public List<Message> problems() {
    var problems = new ArrayList<Message>();
    if (!isName(name)) {
      problems.add(Message.of("lab.badName", name));
    }
    boolean twoHosts =
        nodeNames.size() == 2
            && !nodeNames.get(0).equals(nodeNames.get(1))
            && nodeNames.stream().allMatch(node -> HOST_NAME.matcher(node).matches());
    if (!twoHosts) {
      problems.add(Message.of("lab.badNodeNames", String.join(", ", nodeNames)));
    }
    if (memoryMiB < 512) {
      problems.add(Message.of("lab.badMemory", memoryMiB));
    }
    if (dataDiskMiB < 64) {
      problems.add(Message.of("lab.badDisk", dataDiskMiB));
    }
    mirror
        .filter(address -> !MIRROR.matcher(address).matches())
        .ifPresent(address -> problems.add(Message.of("lab.badMirror", address)));
    return List.copyOf(problems);
  }

  /// Whether a string is a valid lab name.
  static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }
}
