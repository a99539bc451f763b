package futago.ui.diagram;

import futago.cluster.health.ClusterHealth;
import futago.cluster.health.PollMemory;
import futago.cluster.model.ClusterStatus;

/// A status in which at least one node responded, with its assessment.
///
/// @param past what was remembered from earlier statuses
public record Observation(ClusterStatus status, ClusterHealth health, PollMemory past) {
  public static Observation of(ClusterStatus status, PollMemory past) {
    return new Observation(status, ClusterHealth.of(status, past), past);
  }
}
