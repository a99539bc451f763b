package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.ClusterSpec;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests the public API of `Simulation`.
@Timeout(60)
class SimulationTest {
  @Test
  void theSpecIsOneThatCanBeWrittenDown() throws Exception {
    try (Simulation simulation = Simulation.start(PlatformName.EL6_HEARTBEAT, 60)) {
      ClusterSpec spec = simulation.spec();

      assertThat(SpecReader.parse(SpecWriter.write(spec))).isEqualTo(spec);
      assertThat(spec.firstNode().ssh().host()).isEqualTo("127.0.0.1");
      assertThat(spec.firstNode().ssh().port()).isNotEqualTo(spec.secondNode().ssh().port());
      assertThat(simulation.fingerprint("alice")).startsWith("SHA256:");
    }
  }

  @Test
  void anUnknownCommandIsNoted() throws Exception {
    try (Simulation simulation = Simulation.start(PlatformName.EL6_HEARTBEAT, 60)) {
      simulation.machine("bob").launcher().run("", "sh", "-c", "pcs status");

      assertThat(simulation.unknownCommands()).containsExactly("bob: pcs status");
    }
  }

  @Test
  void aSimulationEndsAlsoWithANodeThatIsOff() {
    Simulation simulation = Simulation.start(PlatformName.EL6_HEARTBEAT, 1000);
    simulation.powerOff("alice");
    simulation.close();
    assertThat(simulation.isOn("alice")).isFalse();
  }
}
