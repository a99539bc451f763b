package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.engine.JournalReader;
import futago.engine.RunEvent;
import futago.operation.action.ActionRequest;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillEvent;
import futago.operation.drill.DrillOptions;
import futago.operation.drill.DrillPlan;
import futago.operation.drill.DrillRefusedException;
import futago.operation.drill.DrillResult;
import futago.operation.drill.DrillRunner;
import futago.remote.NodeLock;
import futago.resilience.SimulatedLock;
import futago.simulator.machine.PacketFilter;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.text.Texts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests drills on simulated nodes with outcomes that `drills.txt` of {@link ClusterLivesTest} does
/// not cover.
@Tag("slow")
@Timeout(240)
class DrillsTest {
  @RegisterExtension private static final BuiltClusters CLUSTERS = new BuiltClusters();

  private static final DrillOptions OPTIONS =
      new DrillOptions(true, Duration.ofSeconds(1), Duration.ofMinutes(30));

  @Test
  void isPossibleWhereTheClusterWasWholeBefore() throws Exception {
    SimulatedCluster cluster = CLUSTERS.whole(PlatformName.DEBIAN_COROSYNC);
    ClusterStatus before = cluster.read();
    cluster.act(new ActionRequest.Standby("bob"));
    assertThat(cluster.drills().plan(Drill.POWER_OFF, before)).isInstanceOf(DrillPlan.Ready.class);
    cluster.act(new ActionRequest.Online("bob"));
  }

  /// Kills the database during the drill's recovery phase.
  @Test
  void aSecondOutageIsCountedAndIsNotWhatWasExpected() throws Exception {
    SimulatedCluster cluster = CLUSTERS.whole(PlatformName.DEBIAN_COROSYNC);
    DrillPlan.Ready plan = cluster.awaitPlan(Drill.SWITCHOVER);
    DrillResult result =
        cluster
            .drills()
            .run(
                plan,
                ClusterWork.STAYING,
                event -> {
                  if (event instanceof DrillEvent.PhaseBegan began
                      && began.phase() == DrillEvent.Phase.RECOVERY) {
                    killDatabase(cluster, "bob");
                  }
                });
    assertThat(result.unmet())
        .singleElement()
        .extracting(Texts.in(Locale.ENGLISH)::format)
        .asString()
        .contains("2 outages; the expected maximum is 1");
    assertThat(result.outagesMillis()).hasSizeGreaterThanOrEqualTo(2);
    assertThat(result.downtimeMillis())
        .isEqualTo(result.outagesMillis().stream().mapToLong(Long::longValue).sum())
        .isGreaterThan(result.longestMillis());
    assertThat(result.rows().orElseThrow().lost()).isZero();
    assertThat(result.healthy()).isTrue();
  }

  @Test
  void aDrillHoldsTheLocksThroughAPowerCutAndWritesOneJournal(@TempDir Path state)
      throws Exception {
    SimulatedCluster cluster = CLUSTERS.whole(PlatformName.DEBIAN_COROSYNC);
    var runner = new DrillRunner(cluster.environment(cluster.nodes), Optional.of(state));
    var locked = new ConcurrentHashMap<DrillEvent.Phase, List<String>>();

    DrillResult result =
        runner.run(
            cluster.awaitPlan(Drill.POWER_OFF),
            ClusterWork.DRILLING,
            event -> {
              if (event instanceof DrillEvent.PhaseBegan began) {
                locked.put(began.phase(), lockedNodes(cluster));
              }
            });

    assertThat(result.returned()).as("switched back under the drill's own locks").isTrue();
    assertThat(locked.get(DrillEvent.Phase.HARM)).containsExactly("alice", "bob");
    assertThat(locked.get(DrillEvent.Phase.HEAL)).contains(result.ranOnAfter().orElseThrow());
    assertThat(locked.get(DrillEvent.Phase.OVER)).containsExactly("alice", "bob");
    assertThat(lockedNodes(cluster)).isEmpty();
    List<Path> journals = JournalReader.all(state, cluster.simulation.spec().name());
    assertThat(journals).hasSize(1);
    List<RunEvent> events = JournalReader.read(journals.getFirst());
    assertThat(((RunEvent.RunStarted) events.getFirst()).operation()).contains("drill power-off");
    assertThat(events)
        .filteredOn(RunEvent.ActionStarted.class::isInstance)
        .asString()
        .contains("action.move");
    assertThat(events)
        .filteredOn(RunEvent.RunFinished.class::isInstance)
        .containsExactly(events.getLast());
    cluster.everythingIsModelled();
  }

  @Test
  void aDrillThatLosesItsLockDoesNotSwitchBack() throws Exception {
    SimulatedCluster cluster = CLUSTERS.whole(PlatformName.DEBIAN_COROSYNC);
    DrillPlan.Ready plan = cluster.awaitPlan(Drill.SWITCHOVER);

    DrillResult result =
        cluster
            .drills()
            .run(
                plan,
                ClusterWork.DRILLING,
                event -> {
                  if (event instanceof DrillEvent.PhaseBegan began
                      && began.phase() == DrillEvent.Phase.WATCH) {
                    SimulatedLock.stealOnAlice(cluster.simulation);
                  }
                });
    cluster.command("alice", "rm", "-rf", NodeLock.PATH);

    assertThat(result.returned()).isFalse();
    assertThat(cluster.read().groupOn()).isEqualTo(result.ranOnAfter());
  }

  private static List<String> lockedNodes(SimulatedCluster cluster) {
    return Stream.of("alice", "bob")
        .filter(node -> SimulatedLock.isOn(cluster.simulation, node))
        .toList();
  }

  private static void killDatabase(SimulatedCluster cluster, String node) {
    String pid = cluster.simulation.spec().drbd().mount() + "/data/postmaster.pid";
    try {
      cluster.command(node, "sh", "-c", "kill -9 \"$(head -n 1 " + pid + ")\"");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = Drill.class,
      names = {"REPLICATION_LINK_THEN_POWER_OFF", "BOTH_OFF_OLD_ONE_FIRST"})
  void whatItDidIsTakenBack(Drill drill) throws Exception {
    SimulatedCluster cluster = CLUSTERS.whole(PlatformName.DEBIAN_COROSYNC);
    Set<DrillEvent.Phase> phases = ConcurrentHashMap.newKeySet();
    stopped(cluster, drill, phases, _ -> !linked(cluster));
    stopped(cluster, drill, phases, plan -> !cluster.simulation.isOn(plan.active()));
    stopped(cluster, drill, phases, _ -> phases.contains(DrillEvent.Phase.WATCH));
    cluster.everythingIsModelled();
  }

  /// @param phases collects the phases as they begin
  /// @param now whether the drill has reached the point at which to interrupt it
  private static void stopped(
      SimulatedCluster cluster,
      Drill drill,
      Set<DrillEvent.Phase> phases,
      Predicate<DrillPlan.Ready> now)
      throws Exception {
    DrillPlan.Ready plan = cluster.awaitPlan(drill);
    phases.clear();
    var over = new CompletableFuture<DrillResult>();
    Thread drilling = Thread.ofVirtual().start(() -> run(cluster, plan, phases, over));
    var poller = new Poller();
    while (!now.test(plan)) {
      poller.pause("%s has come as far as %s", drill, phases);
    }
    drilling.interrupt();
    drilling.join();
    assertThat(over).isCompletedExceptionally();
    assertThat(linked(cluster)).as("the link is mended").isTrue();
    for (NodeSpec node : cluster.simulation.spec().nodes()) {
      assertThat(cluster.simulation.isOn(node.name())).as(node.name() + " is on").isTrue();
    }
  }

  private static void run(
      SimulatedCluster cluster,
      DrillPlan.Ready plan,
      Set<DrillEvent.Phase> phases,
      CompletableFuture<DrillResult> over) {
    try {
      over.complete(
          cluster
              .drills()
              .run(
                  plan,
                  OPTIONS,
                  event -> {
                    if (event instanceof DrillEvent.PhaseBegan began) {
                      phases.add(began.phase());
                    }
                  }));
    } catch (DrillRefusedException | InterruptedException e) {
      over.completeExceptionally(e);
    }
  }

  private static boolean linked(SimulatedCluster cluster) {
    int port = cluster.simulation.spec().drbd().port();
    ClusterSpec spec = cluster.simulation.spec();
    return spec.nodes().stream()
        .allMatch(node ->
            cluster
                .simulation
                .machine(node.name())
                .part(PacketFilter.class)
                .lets("tcp", port, spec.peerOf(node).replicationAddress()));
  }
}
