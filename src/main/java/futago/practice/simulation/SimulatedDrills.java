package futago.practice.simulation;

import futago.cluster.client.ProbeClock;
import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.operation.drill.DrillEnvironment;
import futago.operation.drill.PowerControl;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Adapts a simulation for drills: a database client in the nodes' network, the simulated clock and
/// power control.
public final class SimulatedDrills {
  private SimulatedDrills() {}

  /// Returns the drill environment for the nodes of a simulation.
  ///
  /// @param nodes the connections to the nodes
  /// @param password the password of the superuser `postgres` with which the cluster was built
  public static DrillEnvironment environment(
      SimulatedHosts simulation, ClusterNodes nodes, Secret password) {
    return environment(simulation, simulation.spec(), nodes, password, simulation.speed());
  }

  /// Returns the drill environment for a simulation that will run at this speed during the drill.
  public static DrillEnvironment environment(
      SimulatedHosts simulation,
      ClusterSpec spec,
      ClusterNodes nodes,
      Secret password,
      double speed) {
    return new DrillEnvironment(
        spec,
        nodes,
        new SimulatedTarget(simulation, password),
        time(simulation),
        simulation.clock(),
        speed,
        Optional.of(power(simulation)),
        true);
  }

  private static ProbeClock time(SimulatedHosts simulation) {
    Instant start = simulation.clock().instant();
    return new ProbeClock() {
      @Override
      public Duration now() {
        return Duration.between(start, simulation.clock().instant());
      }

      @Override
      public void sleepUntil(Duration time) throws InterruptedException {
        Duration left = time.minus(now());
        if (left.isPositive()) {
          simulation.sleep(left);
        }
      }
    };
  }

  private static PowerControl power(SimulatedHosts simulation) {
    return new PowerControl() {
      @Override
      public Message description() {
        return Message.of("drill.power.simulation");
      }

      @Override
      public void off(String node) {
        simulation.powerOff(node);
      }

      @Override
      public void on(String node) {
        simulation.powerOn(node);
      }
    };
  }
}
