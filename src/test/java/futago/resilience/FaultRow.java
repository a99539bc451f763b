package futago.resilience;

import futago.simulator.Simulation;
import futago.spec.PlatformName;
import java.util.List;

/// A simulated fault with its injection, its fix and the expected outcome.
///
/// @param name a human-readable description
/// @param on the platforms to test
/// @param begins injects the fault before `apply`
/// @param ends fixes the fault as an operator would
/// @param comes the expected outcome of `apply`
record FaultRow(
    String name, List<PlatformName> on, FaultAction begins, FaultAction ends, Comes comes) {
  /// An operation on the nodes that injects or removes a fault.
  interface FaultAction {
    void to(Simulation nodes) throws Exception;
  }

  @Override
  public String toString() {
    return name;
  }
}
