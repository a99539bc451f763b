package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.MoveConstraint;
import futago.cluster.model.PacemakerView;
import futago.command.Run;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.platform.Platforms;
import futago.platform.ResourceNames;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.simulator.machine.Faults;
import futago.simulator.machine.SimProcess;
import futago.spec.EachStack;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests what becomes of the constraints of a move that did not finish.
@Tag("slow")
class InterruptedMoveTest {
  @RegisterExtension private static final BuiltClusters CLUSTERS = new BuiltClusters();

  /// Includes a resource that does not exist, so that neither move finishes on its own.
  private static final List<String> MEMBERS = List.of("filesystem", "nobody");

  private static final int SECONDS = 100_000;

  /// Starts a new move while the move of a disconnected Futago process is still running, on the
  /// same node or on the other one.
  @ParameterizedTest
  @CsvSource({
    "EL6_HEARTBEAT, alice",
    "EL6_HEARTBEAT, bob",
    "DEBIAN_COROSYNC, alice",
    "DEBIAN_COROSYNC, bob"
  })
  @Timeout(120)
  void aSecondMoveKeepsItsConstraint(PlatformName platform, String secondRunsOn) throws Exception {
    SimulatedCluster cluster = CLUSTERS.whole(platform);
    String home = cluster.read().groupOn().orElseThrow();
    String away = home.equals("alice") ? "bob" : "alice";

    SimProcess first = abandoned(cluster, platform, "bob", away);
    cluster.awaitHealthyOn(away);
    SimProcess second = abandoned(cluster, platform, secondRunsOn, home);
    assertThat(preferred(cluster)).contains(home);
    end(cluster, "bob", first);

    assertThat(preferred(cluster)).as("what the old move leaves").contains(home);
    cluster.awaitHealthyOn(home);
    end(cluster, secondRunsOn, second);
    assertThat(constraints(cluster)).as("what the new move leaves").isEmpty();
    assertThat(cluster.command("alice", "cibadmin", "-Q")).doesNotContain("futago-move");
    cluster.everythingIsModelled();
  }

  @ParameterizedTest
  @EachStack
  @Timeout(120)
  void cleanupRemovesTheConstraintsAfterAPowerLoss(PlatformName platform) throws Exception {
    SimulatedCluster cluster = CLUSTERS.whole(platform);
    abandoned(cluster, platform, "alice", "bob");
    cluster.awaitHealthyOn("bob");
    cluster.simulation.powerOff("alice");
    cluster.until("alice is offline", InterruptedMoveTest::hasOfflineNode);
    cluster.simulation.powerOn("alice");
    cluster.awaitHealthyOn("bob");
    assertThat(preferred(cluster)).contains("bob");

    cluster.act(new ActionRequest.Cleanup(Optional.empty()));

    assertThat(constraints(cluster)).isEmpty();
    assertThat(cluster.command("bob", "cibadmin", "-Q")).doesNotContain("futago-move");
    cluster.everythingIsModelled();
  }

  /// Tries both directions, so that the target is the DC in one of them.
  @ParameterizedTest
  @CsvSource({
    "EL6_HEARTBEAT, alice, bob",
    "DEBIAN_COROSYNC, alice, bob",
    "DEBIAN_COROSYNC, bob, alice"
  })
  @Timeout(240)
  void theDatabaseReturnsIfTheTargetLosesPower(PlatformName platform, String source, String target)
      throws Exception {
    try (var cluster = new SimulatedCluster(platform);
        var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      cluster.apply();
      if (!source.equals("alice")) {
        cluster.act(new ActionRequest.Switchover(Optional.of(source)));
      }
      cluster.awaitHealthyOn(source);
      var starting = new CountDownLatch(1);
      cluster.simulation.faults(target).add(line -> isStart(line, starting), new Faults.Hang());
      var plan = (Proposal.Ready) cluster.plan(new ActionRequest.Switchover(Optional.of(target)));

      Future<OperationResult> result = executor.submit(() -> cluster.carryOut(plan));
      assertThat(starting.await(1, TimeUnit.MINUTES)).isTrue();
      cluster.simulation.powerOff(target);

      assertThat(result.get())
          .isInstanceOfSatisfying(
              OperationResult.Failed.class,
              failed ->
                  assertThat(failed.why().toString()).contains("cluster.failed.move-returned"));
      cluster.until("the database is back", status -> status.groupOn().equals(Optional.of(source)));
      assertThat(constraints(cluster)).isEmpty();
    }
  }

  private static boolean isStart(String command, CountDownLatch seen) {
    boolean matches = command.endsWith("/Filesystem start");
    if (matches) {
      seen.countDown();
    }
    return matches;
  }

  @Test
  @Timeout(120)
  void cleanupKeepsAnAdministratorsBan() throws Exception {
    SimulatedCluster cluster = CLUSTERS.whole(PlatformName.DEBIAN_COROSYNC);
    cluster.command(
        "alice", "crm_resource", "--ban", "--resource", ResourceNames.GROUP, "--node", "bob");

    cluster.act(new ActionRequest.Cleanup(Optional.empty()));

    assertThat(constraints(cluster))
        .extracting(MoveConstraint::kind)
        .containsExactly(MoveConstraint.Kind.BAN);
    cluster.command("alice", "crm_resource", "--clear", "--resource", ResourceNames.GROUP);
  }

  private static boolean hasOfflineNode(ClusterStatus status) {
    return status.currentView().stream()
        .flatMap(view -> view.nodes().stream())
        .anyMatch(node -> !node.online());
  }

  /// Starts a move and drops its connection when it begins to wait. Returns the orphaned process.
  private static SimProcess abandoned(
      SimulatedCluster cluster, PlatformName platform, String on, String to) throws Exception {
    NodeSpec spec =
        cluster.simulation.spec().nodes().stream()
            .filter(node -> node.name().equals(on))
            .findAny()
            .orElseThrow();
    Run move =
        Platforms.planned(platform, cluster.simulation.spec())
            .shell()
            .moveAndWait(ResourceNames.GROUP, MEMBERS, to, SECONDS);
    List<SimProcess> before = shells(cluster, on);
    Faults.Fault cut =
        cluster.simulation.faults(on).add(line -> line.startsWith("sleep "), new Faults.Cut());
    try (RemoteNode node = cluster.connect(spec)) {
      assertThatThrownBy(() -> node.run(move, OutputListener.NONE))
          .isInstanceOf(RemoteException.class);
    } finally {
      cluster.simulation.faults(on).remove(cut);
    }
    List<SimProcess> begun =
        shells(cluster, on).stream().filter(shell -> !before.contains(shell)).toList();
    assertThat(begun).hasSize(1);
    return begun.getFirst();
  }

  private static List<SimProcess> shells(SimulatedCluster cluster, String node) {
    return cluster.simulation.machine(node).processes().all().stream()
        .filter(process -> process.parent().isEmpty())
        // The command arrives as quoted words of a fixed length, which can split the name.
        .filter(process -> process.argv().getLast().replace("' '", "").contains("futago-move"))
        .toList();
  }

  private static void end(SimulatedCluster cluster, String node, SimProcess move)
      throws InterruptedException {
    cluster.command(node, "kill", "-TERM", Integer.toString(move.pid()));
    var poller = new Poller();
    while (shells(cluster, node).contains(move)) {
      poller.pause("the move goes on");
    }
  }

  private static List<MoveConstraint> constraints(SimulatedCluster cluster)
      throws InterruptedException {
    return cluster.read().pacemaker().map(PacemakerView::leftBehind).orElseThrow();
  }

  private static Optional<String> preferred(SimulatedCluster cluster) throws InterruptedException {
    return constraints(cluster).stream()
        .filter(constraint -> constraint.kind() == MoveConstraint.Kind.PREFER)
        .flatMap(constraint -> constraint.node().stream())
        .findAny();
  }
}
