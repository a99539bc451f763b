package futago.ui.frame;

import futago.practice.workshop.SimulatedPracticeHosts;
import futago.simulator.Simulation;
import futago.spec.PlatformName;
import java.time.Duration;

/// Opens two simulated nodes in a window and builds a cluster on them.
final class SimulatedPair {
  private static final Duration LONG = Duration.ofMinutes(20);

  private static final double BUILD_SPEED = 40;
  private static final double FAULT_SPEED = 10;

  private SimulatedPair() {}

  /// Starts the nodes and opens their plan. Closing the window stops them.
  ///
  /// @param speed simulated seconds per real second
  static Simulation open(TestWindow window, PlatformName platform, double speed) throws Exception {
    return open(window, Simulation.start(platform, speed), speed);
  }

  /// Opens the simulation that Home offers, but faster.
  static void openEquipped(TestWindow window, PlatformName platform) throws Exception {
    open(
        window,
        Simulation.start(SimulatedPracticeHosts.equippedExample(platform), platform, BUILD_SPEED),
        FAULT_SPEED);
  }

  private static Simulation open(TestWindow window, Simulation simulation, double watched)
      throws Exception {
    PlannedCluster opened = SimulationLauncher.open(simulation, watched);
    window.on(() -> window.frame().open(opened));
    window.await(LONG, window::isReady);
    return simulation;
  }

  /// Runs the plan and waits until the cluster is healthy.
  static void build(TestWindow window) {
    window.fire("#run-all");
    window.await(LONG, () -> window.has("#node-alice"));
    window.await(LONG, () -> window.says("#now", "All is well"));
  }
}
