package futago.cluster.drill;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;

/// How to tell that a failure has done what it was made for.
enum Effect {
  /// A client is served.
  SERVED,
  /// It was without a database, and is served again.
  SERVED_AGAIN,
  /// The former standby accepts connections.
  MOVED,
  /// The cluster goes on without the node that had the database.
  ACTIVE_GONE,
  /// The cluster goes on without the other one.
  STANDBY_GONE,
  /// DRBD is not connected.
  REPLICATION_CUT,
  /// Each node takes the other one for dead.
  PARTITIONED,
  /// A node misses the witness's vote.
  WITNESS_MISSED;

  /// Whether the cluster shows it.
  ///
  /// @param rows whether a client is served
  boolean shownBy(ClusterStatus status, DrillPlan.Ready plan, RowWatch rows) {
    return switch (this) {
      case SERVED -> rows.served() && status.groupOn().isPresent();
      case SERVED_AGAIN -> rows.servedAgain() && status.groupOn().isPresent();
      case MOVED -> rows.served() && status.groupOn().filter(plan.standby()::equals).isPresent();
      case ACTIVE_GONE -> misses(status, plan.active());
      case STANDBY_GONE -> misses(status, plan.standby());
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

  private static boolean misses(ClusterStatus status, String node) {
    return status
        .known()
        .flatMap(view -> view.node(node))
        .filter(each -> !each.online())
        .isPresent();
  }
}
