package futago.operation.drill;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;

/// The condition that shows that an injected fault has taken effect.
enum Effect {
  /// The client can write.
  SERVED,
  /// The client had an outage and can write again.
  SERVED_AGAIN,
  /// The former standby accepts connections.
  MOVED,
  /// The cluster reports the formerly active node as offline.
  ACTIVE_GONE,
  /// The cluster reports the standby as offline.
  STANDBY_GONE,
  /// DRBD is not connected.
  REPLICATION_CUT,
  /// Each node assumes that its peer is dead.
  PARTITIONED,
  /// At least one node lacks the witness's vote.
  WITNESS_MISSED;

  /// Whether the status shows this effect.
  ///
  /// @param rows tracks whether the client can write
  boolean shownBy(ClusterStatus status, DrillPlan.Ready plan, WriteTracker rows) {
    return switch (this) {
      case SERVED -> rows.served() && status.groupOn().isPresent();
      case SERVED_AGAIN -> rows.servedAgain() && status.groupOn().isPresent();
      case MOVED -> rows.served() && status.groupOn().filter(plan.standby()::equals).isPresent();
      case ACTIVE_GONE -> isOffline(status, plan.active());
      case STANDBY_GONE -> isOffline(status, plan.standby());
      case REPLICATION_CUT ->
          status
              .report(plan.active())
              .flatMap(NodeReport::drbd)
              .filter(device -> !device.connection().established())
              .isPresent();
      case PARTITIONED -> status.partitioned();
      case WITNESS_MISSED ->
          status.witness().filter(vote -> !vote.missedBy().isEmpty()).isPresent();
    };
  }

  private static boolean isOffline(ClusterStatus status, String node) {
    return status
        .currentView()
        .flatMap(view -> view.node(node))
        .filter(each -> !each.online())
        .isPresent();
  }
}
