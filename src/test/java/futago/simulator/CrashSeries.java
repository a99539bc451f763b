package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.operation.action.ActionRequest;
import futago.spec.ClusterSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Repeats an operation on a running cluster, crashing Futago at a different point each time.
final class CrashSeries {
  /// These programs start between the login shell and the command, which are both crash points.
  private static final List<String> INNER_WRAPPERS =
      List.of("sh -c echo FUTAGO_RUN=", "env LC_ALL=C LANGUAGE=C FUTAGO_RUN=");

  private final SimulatedCluster cluster;
  private final Set<String> statusCommands;

  /// @param cluster a cluster that is already built
  CrashSeries(SimulatedCluster cluster) throws Exception {
    this.cluster = cluster;
    this.statusCommands = statusCommands(cluster);
  }

  /// Runs the operation once to completion, then once for each selected crash point of that run.
  ///
  /// @param wanted selects the crash points; called in a stable order, and never for commands that
  ///   only read the cluster status
  /// @return the number of crashes
  int in(CrashableOperation operation, Predicate<SimulatedCrash.Moment> wanted) throws Exception {
    Run undisturbed = run(operation, _ -> false, operation.name() + " undisturbed");
    assertThat(undisturbed.died()).isEmpty();
    List<SimulatedCrash.Moment> moments =
        undisturbed.seen().stream()
            .filter(moment -> !statusCommands.contains(moment.line()))
            .filter(moment -> INNER_WRAPPERS.stream().noneMatch(moment.line()::startsWith))
            .sorted(Comparator.comparing(SimulatedCrash.Moment::line))
            .filter(wanted)
            .toList();
    int died = 0;
    for (SimulatedCrash.Moment moment : moments) {
      // A polling command might run fewer times than before, so the crash point might not be
      // reached.
      if (run(operation, moment::equals, operation.name() + " at " + moment).died().isPresent()) {
        died++;
      }
    }
    return died;
  }

  /// @param died the crash point, or empty if the operation completed
  /// @param seen the crash points reached
  private record Run(Optional<SimulatedCrash.Moment> died, Set<SimulatedCrash.Moment> seen) {}

  private Run run(
      CrashableOperation operation, Predicate<SimulatedCrash.Moment> chooses, String when)
      throws Exception {
    CrashableOperation.Aftermath aftermath;
    Run run;
    try (var crash = new SimulatedCrash(cluster, chooses)) {
      aftermath = operation.begin(crash);
      run = new Run(crash.moment(), crash.seen());
    }
    aftermath.prove(when);
    return run;
  }

  /// Returns the commands that reading the cluster status runs. They change nothing. Some of them
  /// run only while DRBD is disconnected.
  private static Set<String> statusCommands(SimulatedCluster cluster) throws Exception {
    var lines = new TreeSet<>(commandsOfOneReading(cluster));
    ClusterStatus healthy =
        cluster.until("the cluster is healthy", ClusterStatus::hasFullRedundancy);
    ActionRequest reconnect = TestedAction.RECONNECT.request(cluster, healthy);
    lines.addAll(commandsOfOneReading(cluster));
    cluster.act(reconnect);
    cluster.until("the cluster is healthy again", ClusterStatus::hasFullRedundancy);
    return lines;
  }

  private static Set<String> commandsOfOneReading(SimulatedCluster cluster)
      throws InterruptedException {
    ClusterSpec spec = cluster.simulation.spec();
    var lines = new TreeSet<String>();
    try (var crash = new SimulatedCrash(cluster, _ -> false);
        var nodes = new ClusterNodes(spec, crash::to)) {
      crash.arm();
      assertThat(new ClusterReader(spec, nodes, cluster.simulation.clock()).read().pacemaker())
          .isPresent();
      crash.seen().forEach(moment -> lines.add(moment.line()));
    }
    return lines;
  }
}
