package futago.cluster.model;

import java.util.List;
import java.util.Optional;

/// What `futago-health` reports on one node.
///
/// @param running whether the service is active and its status file is fresh
/// @param check its latest result; empty if there is none yet
/// @param secondsAgo how long ago that check finished. The next one is still waiting for its answer
/// @param server what the resource agent has observed, if the node is the active one
/// @param warnings conditions that lead to an outage
public record HealthReport(
    boolean running,
    Optional<ClientCheck> check,
    long secondsAgo,
    ServerState server,
    List<Warning> warnings) {
  /// A service that is installed but not working.
  public static final HealthReport STOPPED =
      new HealthReport(false, Optional.empty(), 0, ServerState.UNKNOWN, List.of());

  public HealthReport {
    warnings = List.copyOf(warnings);
  }

  /// A condition that leads to an outage.
  public record Warning(Finding finding, boolean urgent) {
    /// The key of the warning that PostgreSQL would not start with its configuration.
    public static final String CONFIGURATION = "health.warning.configuration";

    /// The keys of the warnings that PostgreSQL had to be ended by force.
    public static final String FORCED_STOP = "health.warning.forced-stop";

    public static final String EMPTIED = "health.warning.emptied";
  }
}
