package futago.cluster.model;

import java.util.Locale;

/// The warnings of `futago-health`.
public enum WarningType {
  CONNECTIONS("health.warning.connections", "capacity:connections"),
  WRAPAROUND("health.warning.wraparound", "capacity:wraparound"),
  SLOT("health.warning.slot", "capacity:slot"),
  INVALID_INDEX("health.warning.invalid-index", "capacity:invalid-index"),
  /// PostgreSQL would not start with its configuration.
  CONFIGURATION("health.warning.configuration", "cluster:configuration"),
  FALLBACK("health.warning.fallback", "cluster:fallback"),
  LIMITED("health.warning.limited", "monitoring:limited"),
  LOCAL_LOGIN("health.warning.local-login", "monitoring:local-login"),
  UNCHECKED("health.warning.unchecked", "monitoring:unchecked"),
  READ_ONLY("health.warning.read-only", "disk:read-only-"),
  INODES("health.warning.inodes", "disk:inodes-"),
  FULL_UNMOUNTED("health.warning.full-unmounted", "disk:unmounted-"),
  FORCED_STOP("health.warning.forced-stop", "failover:forced-stop-"),
  /// A forced stop has emptied the unlogged tables.
  EMPTIED("health.warning.emptied", "failover:forced-stop-"),
  ROLLBACK_CONFLICT("health.rollback.conflict", "replication:rollback-conflict"),
  ROLLBACK_SILENT("health.rollback.silent", "replication:comparison-"),
  /// The alert for it is the event of the discarded copy.
  ROLLBACK_OLDER("health.rollback.older", ""),
  ROLLBACK_UNPROTECTED("health.rollback.unprotected", "monitoring:rollback-"),
  ROLLBACK_STOPPED("health.rollback.stopped", "monitoring:rollback-"),
  /// The node does not meet a [Requirement], whose kind follows the code and gives the text.
  UNMET("", "cluster:readiness-");

  private final String key;
  private final String problem;

  WarningType(String key, String problem) {
    this.key = key;
    this.problem = problem;
  }

  /// The word with which `futago-health` names it.
  public String code() {
    return name().replace('_', '-').toLowerCase(Locale.ROOT);
  }

  public String key() {
    return key;
  }

  /// The problem in `futago-alert`; empty for none. One that ends in `-` exists once per node.
  public String problem() {
    return problem;
  }
}
