package futago.cluster.model;

import futago.text.Message;
import java.util.Locale;

/// Why the database was unavailable or has moved. If several causes apply, the one declared first
/// is the best explanation.
public enum OutageCause {
  BOTH_OFF("history.cause.both-off"),
  NODE_LOST("history.cause.node-lost"),
  DISK_FULL("history.cause.disk-full"),
  DISK_FAILED("history.cause.disk-failed"),
  NETWORK_LOST("history.cause.network-lost"),
  NODE_STOPPED("history.cause.node-stopped"),
  STANDBY("history.cause.standby"),
  STOPPED("history.cause.stopped"),
  /// The build's test of the switchover, before the cluster has clients. It is not listed.
  BUILD_TEST("history.cause.switchover"),
  SWITCHOVER("history.cause.switchover"),
  DATABASE_FAILED("history.cause.database-failed"),
  RESOURCE_FAILED("history.cause.resource-failed"),
  DATABASE_LOCKED("history.cause.database-locked"),
  REJECTING("history.cause.rejecting"),
  READ_ONLY("history.cause.read-only"),
  STALLED("history.cause.stalled"),
  UNKNOWN("history.cause.unknown"),
  /// A node was fenced outside any recorded outage.
  FENCED("history.cause.fenced"),
  /// A data disk went back in time, and its copy was discarded.
  ROLLED_BACK("history.cause.rolled-back"),
  /// A data disk went back in time, and a person had to choose a copy.
  ROLLBACK_CONFLICT("history.cause.rollback-conflict"),
  /// A file system stayed frozen until `futago-guard` thawed it.
  THAWED("history.cause.thawed");

  private final String key;

  OutageCause(String key) {
    this.key = key;
  }

  /// The word for it in the history of `futago-health`.
  public String code() {
    return name().replace('_', '-').toLowerCase(Locale.ROOT);
  }

  /// The cause as a sentence about the node that was active.
  public Message describe(String node) {
    return Message.of(key, node);
  }

  /// Whether this happened to a node's disk, and is listed separately from any outage.
  public boolean isDiskEvent() {
    return this == ROLLED_BACK || this == ROLLBACK_CONFLICT || this == THAWED;
  }

  /// Whether an administrator caused it on purpose.
  public boolean isPlanned() {
    return this == NODE_STOPPED || this == STANDBY || this == STOPPED || this == SWITCHOVER;
  }
}
