package futago.operation.drill;

import futago.cluster.client.ProbeClock;
import futago.cluster.client.ProbeTarget;
import futago.cluster.reading.ClusterNodes;
import futago.operation.ClusterContext;
import futago.spec.ClusterSpec;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/// The cluster that drills run on, and the means to access it.
///
/// @param spec the cluster
/// @param nodes the connections to its nodes
/// @param target the database that the client writes to
/// @param time the client's clock
/// @param clock the nodes' clock
/// @param pace node seconds per real second
/// @param power the power control for the nodes, if there is one
/// @param simulated whether the nodes are simulated
public record DrillEnvironment(
    ClusterSpec spec,
    ClusterNodes nodes,
    ProbeTarget target,
    ProbeClock time,
    InstantSource clock,
    double pace,
    Optional<PowerControl> power,
    boolean simulated) {
  /// The tolerance for measured outages. A stall of a few seconds on the control machine appears as
  /// minutes of simulated time.
  Duration tolerance() {
    return simulated ? Duration.ofMillis((long) (3000 * pace)) : Duration.ZERO;
  }

  /// Returns the cluster as operations see it.
  public ClusterContext cluster() {
    return new ClusterContext(spec, nodes, clock, pace);
  }

  /// Creates the environment for real nodes.
  public static DrillEnvironment real(
      ClusterSpec spec, ClusterNodes nodes, ProbeTarget target, Optional<PowerControl> power) {
    return new DrillEnvironment(
        spec, nodes, target, ProbeClock.REAL, InstantSource.system(), 1, power, false);
  }

  /// Present in a practice lab.
  Optional<PlugControl> plugs() {
    return power.filter(PlugControl.class::isInstance).map(PlugControl.class::cast);
  }
}
