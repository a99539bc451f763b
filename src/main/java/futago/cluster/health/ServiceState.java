package futago.cluster.health;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClusterResource;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.cluster.model.Tone;

/// What clients get, as far as one status shows it.
public enum ServiceState {
  UP,
  /// No client can write.
  DOWN,
  /// Both nodes might be accepting writes.
  SPLIT,
  UNKNOWN;

  public static ServiceState of(ClusterStatus status) {
    if (status.nodes().stream().allMatch(ServiceState::writesAlone)) {
      return SPLIT;
    }
    ClientAccess access = status.clientAccess();
    if (access.isFailing() && access != ClientAccess.PARTIAL) {
      return DOWN;
    }
    if (ClientFindings.isAnswering(status)
        || status.groupOn().flatMap(status::report).filter(NodeReport::answered).isPresent()) {
      return UP;
    }
    return isStopped(status) ? DOWN : UNKNOWN;
  }

  /// The nodes do not answer at the same instant, so both can report Primary across a switchover.
  private static boolean writesAlone(NodeReport node) {
    return node.isPrimary() && !node.drbd().orElseThrow().connection().established();
  }

  /// While Pacemaker rechecks its resources, it shows them as stopped although they keep running.
  private static boolean isStopped(ClusterStatus status) {
    return status.groupOn().isEmpty()
        && status.service().hasDatabase()
        && status.hasResources()
        && status
            .currentView()
            .filter(view ->
                view.isUnderWay()
                    || !view.failedActions().isEmpty()
                    || view.primitives().anyMatch(ClusterResource.Primitive::wantedStopped)
                    || status.nodes().stream().noneMatch(NodeReport::isPrimary))
            .isPresent();
  }

  /// The color of a headline in the GUI. Red means that clients cannot write or that data is at
  /// risk, even while the cluster is recovering by itself.
  public static Tone toneOf(Headline headline, ClusterStatus status) {
    ServiceState state = of(status);
    if (state == DOWN || state == SPLIT || status.splitBrain()) {
      return Tone.BAD;
    }
    // If DRBD has lost its peer too, the standby's failed check shows a cut and not an outage.
    boolean isCut =
        status.partitioned()
            || (status.clientAccess() == ClientAccess.PARTIAL
                && Replication.of(status).state() != Replication.State.CONNECTED);
    if (headline.tone() == Tone.BAD
        && state == UP
        && isCut
        && !ClusterHealth.hasUrgentProblem(status)) {
      return Tone.WARN;
    }
    return headline.summary().kind() == Finding.Kind.WITHOUT_STANDBY ? Tone.BUSY : headline.tone();
  }
}
