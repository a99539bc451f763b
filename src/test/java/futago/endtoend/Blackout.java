package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Both nodes lose power at once, and one stays off. The other one must serve every row by itself.
/// The cluster must have no fence devices, because they would boot the dead node.
record Blackout(RecommendedCluster cluster, String survivor) {
  private static final Duration LONGEST_START = Duration.ofMinutes(2);

  void ofTheNodes() throws Exception {
    run(List.of(survivor));
  }

  /// The witness boots last, so the survivor's first requests fail.
  void ofAllMachines() throws Exception {
    run(List.of(survivor, WITNESS));
  }

  private void run(List<String> booting) throws Exception {
    Lab lab = cluster.lab();
    String dead = cluster.peerOf(survivor);
    LabMachines.inParallel(
        booting.contains(WITNESS) ? List.of(survivor, dead, WITNESS) : cluster.nodes(),
        lab::powerOff);

    Instant lastPowerOn = Instant.now();
    for (String machine : booting) {
      lastPowerOn = Instant.now();
      lab.powerOn(machine);
    }

    Duration start = cluster.application().timeToFirstWriteSince(lastPowerOn);
    log("measured: %s serves %d s after the boot".formatted(survivor, start.toSeconds()));
    assertThat(cluster.client().servingHost()).isEqualTo(survivor);
    cluster.application().assertComplete(cluster.client());
    lab.powerOn(dead);
    cluster.application().assertRedundantAndComplete();
    assertThat(start).as("from the boot to the first write").isLessThan(LONGEST_START);
  }
}
