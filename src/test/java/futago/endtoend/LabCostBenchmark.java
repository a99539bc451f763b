package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Measures `apply` on new lab nodes, with backups and alerts, and then the idle nodes' CPU time.
/// `-Dfutago.lab.builtBy=COMMAND` measures that release first, for comparison.
@Tag("benchmark")
class LabCostBenchmark {
  /// The alert service checks more often for two minutes after its start.
  private static final Duration SETTLING = Duration.ofSeconds(130);

  /// Includes one run of the rarest regular check.
  private static final Duration IDLE = Duration.ofMinutes(5);

  /// Counts everything in /proc/stat except the idle and I/O wait times, in ticks of 10 ms.
  private static final String IDLE_COST =
      """
      count() { awk '/^cpu / { printf "%%d ", $2 + $3 + $4 + $7 + $8 + $9 } /^processes/ { print $2 }' /proc/stat; }
      echo $(count; sleep %1$d; count) |
        awk '{ printf "%%.1f%%%% CPU, %%.1f process starts per second", ($3 - $1) / %1$d, ($4 - $2) / %1$d }'
      """
          .formatted(IDLE.toSeconds());

  @Test
  void applyAndIdleNodes() throws Exception {
    var programs = new ArrayList<Path>();
    Optional.ofNullable(System.getProperty("futago.lab.builtBy"))
        .map(Path::of)
        .ifPresent(programs::add);
    programs.add(LabCluster.COMMAND);
    for (Path program : programs) {
      var cluster = new LabCluster("cost");
      try {
        cluster.lab().down(false);
        cluster.lab().up();
        measure(cluster, program, cluster.lab().addServices());
      } finally {
        cluster.lab().down(false);
      }
    }
  }

  private static void measure(LabCluster cluster, Path program, Path spec) throws Exception {
    LabCluster.Result built =
        cluster.run(program, RecommendedCluster.SECRETS, LabCluster.words("apply", spec));
    assertThat(built.status()).as(built.output()).isZero();
    log("measured: %s: apply took %d s".formatted(program, built.duration().toSeconds()));
    String active = new LabInspector(cluster).active();
    TimeUnit.SECONDS.sleep(SETTLING.toSeconds());
    LabMachines.inParallel(
        List.of(active, TwoHosts.peerOf(active)),
        node ->
            log(
                "measured: %s: idle %s node: %s"
                    .formatted(
                        program,
                        node.equals(active) ? "active" : "standby",
                        cluster.on(node, IDLE_COST))));
  }
}
