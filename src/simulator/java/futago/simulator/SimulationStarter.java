package futago.simulator;

import futago.practice.simulation.SimulatedHosts;
import futago.spec.ClusterSpec;
import futago.spec.PlatformName;

/// Service provider through which the product starts a simulation. Registered in
/// `META-INF/services`.
public final class SimulationStarter implements SimulatedHosts.Starter {
  @Override
  public SimulatedHosts start(ClusterSpec spec, PlatformName platform, double speed) {
    return Simulation.start(spec, platform, speed);
  }
}
