package futago.cluster.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/// What `futago-health` reports on one node.
///
/// @param running whether the service is active and its status file is fresh
/// @param check its latest result; empty if there is none yet
/// @param secondsAgo how long ago that check finished. The next one is still waiting for its answer
/// @param server what the resource agent has observed, if the node is the active one
/// @param warnings conditions that lead to an outage
/// @param lastRollback the last rollback of this node's data disk, for a week
/// @param lastThaw the last freeze that `futago-guard` had to end, for a week or until a reboot
public record HealthReport(
    boolean running,
    Optional<ClientCheck> check,
    long secondsAgo,
    ServerState server,
    List<Warning> warnings,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Rollback> lastRollback,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Thaw> lastThaw) {
  /// A service that is installed but not working.
  public static final HealthReport STOPPED = withoutResult(false);

  /// A service that has not written its status yet.
  public static final HealthReport STARTING = withoutResult(true);

  public HealthReport {
    warnings = List.copyOf(warnings);
  }

  private static HealthReport withoutResult(boolean running) {
    return new HealthReport(
        running,
        Optional.empty(),
        0,
        ServerState.UNKNOWN,
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  /// A condition that leads to an outage.
  public record Warning(Finding finding, boolean urgent) {
    /// The key of the warning that PostgreSQL would not start with its configuration.
    public static final String CONFIGURATION = "health.warning.configuration";

    /// The keys of the warnings that PostgreSQL had to be ended by force.
    public static final String FORCED_STOP = "health.warning.forced-stop";

    public static final String EMPTIED = "health.warning.emptied";

    /// The keys of the warnings that `futago-rollback` is holding DRBD back.
    public static final String ROLLBACK_CONFLICT = "health.rollback.conflict";

    public static final String ROLLBACK_OLDER = "health.rollback.older";
    public static final String ROLLBACK_SILENT = "health.rollback.silent";

    /// Whether the finding has this message key.
    public boolean hasKey(String key) {
      return finding.what().key().equals(key);
    }
  }
}
