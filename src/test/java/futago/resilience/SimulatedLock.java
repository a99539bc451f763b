package futago.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import futago.remote.NodeLock;
import futago.simulator.Simulation;
import futago.simulator.machine.Machine;
import java.time.Duration;

/// Inspects and creates the run lock directly on a simulated node.
public final class SimulatedLock {
  private static final String HOLDER = NodeLock.PATH + "/holder";

  private SimulatedLock() {}

  /// Whether the node is locked.
  public static boolean isOn(Simulation simulation, String node) {
    return simulation.machine(node).files().exists(NodeLock.PATH);
  }

  /// Returns the content of the lock's holder file.
  static String holder(Simulation simulation, String node) {
    return simulation.machine(node).files().text(HOLDER).orElseThrow();
  }

  /// Locks alice on behalf of carol, a user on another machine.
  ///
  /// @param ago the age of the lock's last heartbeat, by the nodes' clocks
  public static void takenByCarol(Simulation simulation, Duration ago) throws Exception {
    Machine alice = simulation.machine("alice");
    String holder = "1-2-3\ncarol\nfar-away\n4711@1700000000000\npgha\n2026-01-02T03:04:05Z\n";
    assertThat(
            alice
                .launcher()
                .run(holder, "sh", "-c", "mkdir %s; cat >%s".formatted(NodeLock.PATH, HOLDER))
                .status())
        .isZero();
    alice
        .files()
        .set(
            HOLDER,
            alice
                .files()
                .find(HOLDER)
                .orElseThrow()
                .modifiedAt(simulation.clock().instant().minus(ago)));
  }

  /// Gives the lock that a run holds on alice to carol.
  public static void stealOnAlice(Simulation simulation) {
    try {
      simulation.machine("alice").launcher().run("1-2-3\ncarol\n", "sh", "-c", "cat >" + HOLDER);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
