package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/// Applies random faults to a cluster, singly and in overlapping pairs. After each round, the
/// cluster must become healthy by itself and have every acknowledged row. `-Dfutago.seed=N` chooses
/// other faults.
final class RandomFaults {
  /// From less than the failure timeout to about a failover in the lab.
  private static final int LONGEST_STEP_MILLIS = 20_000;

  private static final double SHARE_OF_PAIRS = 0.85;

  private final long seed = Long.getLong("futago.seed", 85);
  private final Random random = new Random(seed);
  private final LabCluster cluster;
  private final LabMachines machines;
  private final List<MachineFault> faults;

  RandomFaults(LabCluster cluster) throws Exception {
    this.cluster = cluster;
    this.machines = new LabMachines(cluster.lab());
    this.faults = MachineFault.allOf(cluster, machines);
  }

  /// Applies at least that many faults.
  void apply(int count) throws Exception {
    try (var clients = new EveryAddressClients(cluster.lab())) {
      clients.awaitWrites();
      int applied = 0;
      while (applied < count) {
        List<MachineFault> round = chooseRound();
        applied += round.size();
        log("seed %d, faults up to %d of %d".formatted(seed, applied, count));
        overlap(round);
        awaitRecovery();
        clients.awaitWrites();
        clients.assertNothingIsLost();
      }
    }
  }

  private List<MachineFault> chooseRound() {
    MachineFault first = oneOf(faults);
    List<MachineFault> others =
        faults.stream().filter(other -> !other.subject().equals(first.subject())).toList();
    return random.nextDouble() < SHARE_OF_PAIRS ? List.of(first, oneOf(others)) : List.of(first);
  }

  private MachineFault oneOf(List<MachineFault> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /// Begins the faults one after the other, and ends them in either order.
  private void overlap(List<MachineFault> round) throws Exception {
    for (MachineFault fault : round) {
      log("begin: " + fault.name());
      fault.begin().run();
      letTimePass();
    }
    List<MachineFault> ending = random.nextBoolean() ? round : round.reversed();
    for (MachineFault fault : ending) {
      log("end: " + fault.name());
      fault.end().run();
      if (!fault.equals(ending.getLast())) {
        letTimePass();
      }
    }
  }

  private void letTimePass() throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(random.nextInt(LONGEST_STEP_MILLIS));
  }

  private void awaitRecovery() throws Exception {
    String script =
        WitnessRecord.withSettledCheck(
            Files.readString(LabMachines.RESOURCES.resolve("await-recovery.sh")));
    await(
        "the cluster is healthy",
        RECOVERY_TIMEOUT,
        () -> {
          for (String node : cluster.lab().settings().nodeNames()) {
            String state = machines.tryRun(node, script).orElse("off");
            assertThat(state).as("the state of " + node).doesNotContain("split brain");
            if (!state.endsWith("healthy")) {
              return false;
            }
          }
          return true;
        });
  }
}
