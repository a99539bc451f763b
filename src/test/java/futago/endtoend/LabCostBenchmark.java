package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Measures `apply` in the lab: a new cluster with backups and alerts, three runs with nothing to
/// change, and one that adds fencing. `-Dfutago.lab.builtBy=COMMAND` also measures that release,
/// and `-Dfutago.powerCuts=N` that many failovers.
@Tag("benchmark")
class LabCostBenchmark {
  private static final int UNCHANGED_RUNS = 3;
  private static final int POWER_CUTS = Integer.getInteger("futago.powerCuts", 0);

  @Test
  void applyAndIdleNodes() throws Exception {
    var programs = new ArrayList<>(List.of(LabCluster.COMMAND));
    LabCluster.OLDER_RELEASE.ifPresent(programs::add);
    for (Path program : programs) {
      var cluster = new LabCluster("cost");
      try {
        cluster.lab().down(false);
        cluster.lab().up();
        // Releases up to 1.0.0 do not install it.
        cluster.runOnBothOrFail(LabCluster.installCommand("e2fsprogs"));
        measure(cluster, program, cluster.lab().addServices());
      } finally {
        cluster.lab().down(false);
      }
    }
  }

  private static void measure(LabCluster cluster, Path program, Path spec) throws Exception {
    apply(cluster, program, spec, "a new cluster");
    for (int run = 0; run < UNCHANGED_RUNS; run++) {
      assertThat(apply(cluster, program, spec, "nothing to change")).contains("Nothing to do");
    }
    cluster.protect(List.of(LabProtection.FENCING));
    var fenced = (ObjectNode) JsonMapper.shared().readTree(cluster.spec());
    fenced.setAll(((ObjectNode) JsonMapper.shared().readTree(spec)).retain("backup", "alerts"));
    apply(cluster, program, Files.writeString(spec, fenced.toPrettyString()), "adding fencing");
    if (POWER_CUTS > 0) {
      measureFailovers(cluster, program);
    }
  }

  /// The fence device powers the node on again.
  private static void measureFailovers(LabCluster cluster, Path program) throws Exception {
    var inspector = new LabInspector(cluster);
    var seconds = new Samples();
    try (ClientRun client = cluster.startClient()) {
      for (int count = 0; count < POWER_CUTS; count++) {
        inspector.awaitHealthy(RECOVERY_TIMEOUT);
        awaitWrites(client);
        Instant cut = Instant.now();
        cluster.lab().powerOff(inspector.active());
        awaitWrites(client);
        seconds.add(client.outageSince(cut).orElseThrow().toMillis() / 1000.0);
      }
      inspector.assertNothingIsLost(client);
    }
    log("measured: %s: a failover took %s s".formatted(program, seconds));
  }

  private static void awaitWrites(ClientRun client) throws Exception {
    Instant now = Instant.now();
    LabCluster.await(
        "the client writes", RECOVERY_TIMEOUT, () -> client.acknowledgedSince(now).size() > 20);
  }

  private static String apply(LabCluster cluster, Path program, Path spec, String task)
      throws Exception {
    LabCluster.Result result =
        cluster.run(program, RecommendedCluster.SECRETS, LabCluster.words("apply", spec));
    assertThat(result.status()).as(result.output()).isZero();
    log("measured: %s: %s took %d s".formatted(program, task, result.duration().toSeconds()));
    return result.output();
  }
}
