package futago.spec;

import java.util.List;
import java.util.Optional;

/// When the cluster fails over, and how long that may take.
///
/// @param pingTargets hosts on the client network by which a node checks its connectivity; empty
///   for the gateway, the witness and the backup host
/// @param recoverySeconds the target for PostgreSQL's crash recovery, if the user has set one
/// @param fencingDelaySeconds how long the standby waits before it fences the active node, if the
///   user has set it
/// @param witnessHeartbeatSeconds how often the nodes contact the witness, if the user has set it
/// @param toleratedPauseSeconds how long a node can be silent, if the user has set it
/// @param watchdog whether a watchdog backs up the fence devices, if the user has decided that
public record FailoverSpec(
    List<String> pingTargets,
    Optional<Integer> recoverySeconds,
    Optional<Integer> fencingDelaySeconds,
    Optional<Integer> witnessHeartbeatSeconds,
    Optional<Integer> toleratedPauseSeconds,
    Optional<Boolean> watchdog) {
  /// What applies if `cluster.json` has no `failover` section.
  public static final FailoverSpec DEFAULT =
      new FailoverSpec(
          List.of(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /// The active node's head start in a fence race. 5 s was not enough on busy lab machines.
  private static final int DEFAULT_FENCING_DELAY_SECONDS = 15;

  public FailoverSpec {
    pingTargets = List.copyOf(pingTargets);
  }

  /// Returns the fencing delay in seconds. A witness makes it unnecessary: only one side of a
  /// partition has quorum at a time, and Pacemaker does not fence without it.
  public int effectiveFencingDelay(boolean hasWitness) {
    return fencingDelaySeconds.orElse(hasWitness ? 0 : DEFAULT_FENCING_DELAY_SECONDS);
  }

  /// Returns the interval of the nodes' heartbeats to the witness, in seconds.
  public int effectiveWitnessHeartbeat() {
    return witnessHeartbeatSeconds.orElse(timeouts().witnessHeartbeatSeconds());
  }

  public FailureTimeouts timeouts() {
    return toleratedPauseSeconds.map(FailureTimeouts::new).orElse(FailureTimeouts.DEFAULT);
  }
}
