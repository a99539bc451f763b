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
public record FailoverSpec(
    List<String> pingTargets,
    Optional<Integer> recoverySeconds,
    Optional<Integer> fencingDelaySeconds) {
  /// What applies if `cluster.json` has no `failover` section.
  public static final FailoverSpec DEFAULT =
      new FailoverSpec(List.of(), Optional.empty(), Optional.empty());

  /// The active node's head start in a fence race. See "Fence races" in docs/benchmarks.md.
  private static final int DEFAULT_FENCING_DELAY_SECONDS = 5;

  public FailoverSpec {
    pingTargets = List.copyOf(pingTargets);
  }

  /// Returns the fencing delay in seconds. With a witness there is no fence race: only one side of
  /// a partition has quorum, and Pacemaker does not fence without it.
  public int effectiveFencingDelay(boolean hasWitness) {
    return fencingDelaySeconds.orElse(hasWitness ? 0 : DEFAULT_FENCING_DELAY_SECONDS);
  }
}
