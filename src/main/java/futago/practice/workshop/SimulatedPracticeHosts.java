package futago.practice.workshop;

import futago.cluster.reading.ClusterNodes;
import futago.command.Secret;
import futago.operation.drill.DrillEnvironment;
import futago.practice.simulation.SimulatedDrills;
import futago.practice.simulation.SimulatedHosts;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.FencingSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.spec.ReplicationSpec;
import futago.spec.SshSpec;
import futago.spec.WitnessSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Simulated hosts for practice.
public final class SimulatedPracticeHosts implements PracticeHosts {
  private static final String REPLICATION_INTERFACE = "eth1";

  private final SimulatedHosts simulation;
  private final double speed;
  private final Secret password = Secret.password();

  /// @param speed the simulated seconds per real second once the cluster is built
  public SimulatedPracticeHosts(SimulatedHosts simulation, double speed) {
    this.simulation = simulation;
    this.speed = speed;
  }

  /// Returns the example cluster with all protections that the platform supports.
  public static ClusterSpec equippedExample(PlatformName platform) {
    ClusterSpec example = ExampleSpec.of(Optional.of(platform));
    if (!platform.hasCorosync()) {
      return example;
    }
    String witness = "192.168.137.9";
    return example.withHosts(
        List.of(equipped(example.firstNode(), 1), equipped(example.secondNode(), 2)),
        Optional.of(new WitnessSpec(witness, Optional.of(new SshSpec(witness)))));
  }

  private static NodeSpec equipped(NodeSpec node, int number) {
    var options = new TreeMap<>(Map.of("ip", "192.168.137.1" + number, "username", "futago"));
    return new NodeSpec(
        node.name(),
        node.address(),
        node.interfaceName(),
        node.ssh(),
        node.disk(),
        Optional.of(new ReplicationSpec("10.77.0.10" + number, REPLICATION_INTERFACE)),
        Optional.of(new FencingSpec("fence_ipmilan", options, Optional.of("password"))));
  }

  @Override
  public ClusterSpec equippedSpec() {
    return simulation.spec();
  }

  @Override
  public Secret databasePassword() {
    return password;
  }

  @Override
  public void power(String node, boolean on) {
    if (on) {
      simulation.powerOn(node);
    } else {
      simulation.powerOff(node);
    }
  }

  @Override
  public boolean isOn(String node) {
    return simulation.isOn(node);
  }

  @Override
  public void cut(NetworkCut cut) {
    simulation.cutInterface(REPLICATION_INTERFACE, cut == NetworkCut.REPLICATION);
    if (cut == NetworkCut.ALL) {
      simulation.cutLink();
    } else {
      simulation.restoreLink();
    }
  }

  @Override
  public DrillEnvironment drillEnvironment(ClusterSpec spec, ClusterNodes nodes) {
    return SimulatedDrills.environment(simulation, spec, nodes, password, speed);
  }

  @Override
  public Optional<GuestBook> simulatedGuestBook() {
    return Optional.of(new SimulatedGuestBook(simulation, password));
  }

  @Override
  public void close() {
    simulation.close();
  }
}
