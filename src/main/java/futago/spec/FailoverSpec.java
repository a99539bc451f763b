package futago.spec;

import java.util.List;
import java.util.Optional;

/// When the cluster fails over, and how long that may take.
///
/// @param pingTargets hosts on the client network by which a node checks its connectivity; empty
///   for the gateway, the witness and the backup host
/// @param recoverySeconds the target for PostgreSQL's crash recovery, if the user has set one
public record FailoverSpec(List<String> pingTargets, Optional<Integer> recoverySeconds) {
  /// What applies if `cluster.json` has no `failover` section.
  public static final FailoverSpec DEFAULT = new FailoverSpec(List.of(), Optional.empty());

  public FailoverSpec {
    pingTargets = List.copyOf(pingTargets);
  }
}
