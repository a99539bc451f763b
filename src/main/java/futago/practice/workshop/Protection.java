package futago.practice.workshop;

import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// A split-brain protection that can be added to a practice cluster.
public enum Protection {
  REPLICATION_NETWORK("workshop.add.network", "workshop.adding.network", "workshop.added.network"),
  FENCING("workshop.add.fencing", "workshop.adding.fencing", "workshop.added.fencing"),
  WITNESS("workshop.add.witness", "workshop.adding.witness", "workshop.added.witness");

  private final String label;
  private final String adding;
  private final String added;

  /// A change of a practice cluster's protection.
  ///
  /// @param doing what to show while its steps run
  /// @param done what to show afterward
  public record Change(Message doing, Message done) {
    public static final Change REMOVAL =
        new Change(Message.of("workshop.removing"), Message.of("workshop.removed"));
  }

  Protection(String label, String adding, String added) {
    this.label = label;
    this.adding = adding;
    this.added = added;
  }

  /// The message key of the button that adds this protection.
  public String label() {
    return label;
  }

  public Change addition() {
    return new Change(Message.of(adding), Message.of(added));
  }

  /// Whether this protection alone prevents a split brain.
  public boolean preventsSplitBrain() {
    return this != REPLICATION_NETWORK;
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
            .map(node ->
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
