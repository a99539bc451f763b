package futago.practice.workshop;

import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// A split-brain protection that can be added to a practice cluster.
public enum Protection {
  REPLICATION_NETWORK("workshop.add.network"),
  FENCING("workshop.add.fencing"),
  WITNESS("workshop.add.witness");

  private final String label;

  Protection(String label) {
    this.label = label;
  }

  /// The message key of the button that adds this protection.
  public String label() {
    return label;
  }

  /// Returns the protections that a spec configures.
  public static Set<Protection> in(ClusterSpec spec) {
    Set<Protection> found = EnumSet.noneOf(Protection.class);
    if (spec.hasReplicationNetwork()) {
      found.add(REPLICATION_NETWORK);
    }
    if (spec.hasFenceDevices()) {
      found.add(FENCING);
    }
    spec.witness().ifPresent(_ -> found.add(WITNESS));
    return found;
  }

  /// Returns a copy of a spec without any protections other than the given ones.
  public static ClusterSpec only(ClusterSpec spec, Set<Protection> wanted) {
    List<NodeSpec> nodes =
        spec.nodes().stream()
            .map(
                node ->
                    new NodeSpec(
                        node.name(),
                        node.address(),
                        node.interfaceName(),
                        node.ssh(),
                        node.disk(),
                        node.replication().filter(_ -> wanted.contains(REPLICATION_NETWORK)),
                        node.fencing().filter(_ -> wanted.contains(FENCING))))
            .toList();
    return spec.withHosts(nodes, spec.witness().filter(_ -> wanted.contains(WITNESS)));
  }
}
