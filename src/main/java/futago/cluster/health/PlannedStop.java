package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.PacemakerService;
import futago.cluster.model.PacemakerView;
import java.util.Optional;

/// Recognizes a cluster that has been stopped, or is being stopped.
public final class PlannedStop {

  private PlannedStop() {}

  static Optional<Finding> of(ClusterStatus status) {
    if (isComplete(status)) {
      return Optional.of(Finding.of(Finding.Kind.STOPPED, "power.finding.stopped"));
    }
    return status
        .pacemaker()
        .filter(PacemakerView::stopping)
        .map(_ -> Finding.of("power.finding.stopping"));
  }

  /// `futago-health` distinguishes a stopped cluster from hosts that only have the packages.
  static boolean isComplete(ClusterStatus status) {
    return status.nodes().stream()
        .allMatch(report ->
            report.hasCompleteAnswer()
                && report.pacemaker() == PacemakerService.NOT_RUNNING
                && report.drbd().isEmpty()
                && report.health().isPresent());
  }
}
