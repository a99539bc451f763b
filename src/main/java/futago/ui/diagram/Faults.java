package futago.ui.diagram;

import futago.cluster.health.ServiceState;
import futago.cluster.model.ClusterStatus;
import futago.practice.workshop.NetworkCut;
import java.util.List;

/// The faults that are known without asking the nodes, as on a practice cluster.
///
/// @param off the nodes that are powered off
public record Faults(List<String> off, boolean isWitnessOff, NetworkCut cut) {
  public static final Faults NONE = new Faults(List.of(), false, NetworkCut.NONE);

  /// Whether DRBD cannot mirror the disk.
  boolean stopReplication() {
    return !off.isEmpty() || cut != NetworkCut.NONE;
  }

  /// What clients get, given these faults and a status that might be older.
  public ServiceState serviceIn(ClusterStatus status) {
    return stopActiveNodeOf(status) ? ServiceState.DOWN : ServiceState.of(status);
  }

  /// Whether the only node that served in this status is powered off.
  public boolean stopActiveNodeOf(ClusterStatus status) {
    return off.size() == status.nodes().size()
        || (ServiceState.of(status) != ServiceState.SPLIT
            && status.groupOn().filter(off::contains).isPresent());
  }
}
