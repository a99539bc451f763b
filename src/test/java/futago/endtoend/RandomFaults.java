package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import futago.endtoend.FaultSchedule.NumberedRound;
import futago.endtoend.FaultSchedule.Step;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Applies a [FaultSchedule] to a cluster. During a round, the database must serve whenever
/// [ServiceExpectation] says so. After it, the cluster must become healthy by itself and have every
/// acknowledged row. `-Dfutago.seed=N` chooses other faults.
final class RandomFaults {
  private final long seed = Long.getLong("futago.seed", 85);
  private final LabCluster cluster;
  private final Optional<RecommendedCluster> recommended;
  private final LabMachines machines;
  private final List<String> nodes;
  private final Map<RandomFault, VirtualMachine.Work> endings = new HashMap<>();

  RandomFaults(RecommendedCluster cluster) throws Exception {
    this(cluster.cluster(), Optional.of(cluster));
  }

  /// For a cluster without a witness, of which no service is expected during a round.
  RandomFaults(LabCluster cluster) throws Exception {
    this(cluster, Optional.empty());
  }

  private RandomFaults(LabCluster cluster, Optional<RecommendedCluster> recommended)
      throws Exception {
    this.cluster = cluster;
    this.recommended = recommended;
    this.machines = new LabMachines(cluster.lab());
    this.nodes = cluster.lab().settings().nodeNames();
  }

  /// Applies the rounds that begin with one of `count` faults from the number `first` on.
  void apply(int first, int count) throws Exception {
    try (var clients = new EveryAddressClients(cluster.lab())) {
      clients.awaitWrites();
      for (NumberedRound next :
          FaultSchedule.share(seed, nodes, cluster.protection(), first, count)) {
        String name = "seed %d, the round of fault %d".formatted(seed, next.number());
        log("=== " + name);
        Instant start = Instant.now();
        try {
          run(next.round(), clients);
        } catch (AssertionError | Exception e) {
          String evidence = new LabEvidence(cluster.lab(), this::outputIfUp).summary(nodes);
          endRemainingFaults(e);
          throw new AssertionError(
              "%s: %s%n%s%s".formatted(name, e.getMessage(), next.round(), evidence), e);
        }
        log("measured: %s took %s".formatted(name, LabCluster.since(start)));
      }
    }
  }

  /// The logs can be saved only from machines that run.
  private void endRemainingFaults(Throwable failure) {
    for (VirtualMachine.Work ending : endings.values()) {
      try {
        ending.run();
      } catch (AssertionError | Exception e) {
        failure.addSuppressed(e);
      }
    }
  }

  private String outputIfUp(String node, String command) throws Exception {
    return machines.tryRun(node, command + "; true").orElse("off or paused");
  }

  private void run(FaultSchedule.Round round, EveryAddressClients clients) throws Exception {
    switch (round) {
      case FaultSchedule.Overlap overlap -> run(overlap.steps(), clients);
      case FaultSchedule.Snapshot snapshot ->
          new LoneSnapshot(recommended.orElseThrow()).assertRefused(snapshot.node());
    }
    awaitRecovery();
    clients.awaitWrites();
    clients.assertNothingIsLost();
  }

  private void run(List<Step> steps, EveryAddressClients clients) throws Exception {
    var faultSwitch = new FaultSwitch(cluster.lab(), machines);
    String active = new LabInspector(cluster).active();
    String standby = TwoHosts.peerOf(active);
    for (int done = 1; done <= steps.size(); done++) {
      Step step = steps.get(done - 1);
      log((step.begins() ? "begin: " : "end: ") + step.fault());
      if (step.begins()) {
        endings.put(step.fault(), faultSwitch.begin(step.fault()));
      } else {
        endings.remove(step.fault()).run();
      }
      Thread.sleep(step.delay());
      if (step.checked() && recommended.isPresent()) {
        awaitService(new ServiceExpectation(active, standby, steps.subList(0, done)), clients);
      }
    }
  }

  /// The expectation is asked again and again, because the record can still change.
  private void awaitService(ServiceExpectation expectation, EveryAddressClients clients)
      throws Exception {
    Instant now = Instant.now().plusSeconds(1);
    var witnessRecord = new WitnessRecord(machines);
    await(
        "the database serves, unless it cannot",
        RECOVERY_TIMEOUT,
        () -> {
          Thread.sleep(Duration.ofMillis(1500));
          return clients.haveWrittenSince(now) || !expectation.mustServe(witnessRecord::mayClaim);
        });
    log(clients.haveWrittenSince(now) ? "it serves" : "no service is expected");
  }

  private void awaitRecovery() throws Exception {
    String script =
        WitnessRecord.withSettledCheck(
            Files.readString(LabMachines.RESOURCES.resolve("await-recovery.sh")));
    await(
        "the cluster is healthy",
        RECOVERY_TIMEOUT,
        () -> {
          for (String node : nodes) {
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
