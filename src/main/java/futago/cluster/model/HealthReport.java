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

  /// A service that runs, but has no current result.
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
  public record Warning(WarningType type, Finding finding, boolean urgent) {}
}
