package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.client.ProbeConnection;
import futago.cluster.client.ProbeException;
import futago.cluster.client.ProbeTarget;
import futago.cluster.health.ClusterHealth;
import futago.cluster.health.OutcomeOracle;
import futago.cluster.health.PollMemory;
import futago.cluster.model.ClientCheck;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.reading.ClusterWatch;
import futago.command.Run;
import futago.remote.RemoteException;
import futago.spec.PlatformName;
import futago.stage.alert.AlertCluster;
import futago.stage.alert.AlertNode;
import futago.text.Texts;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Random sequences of power, link and process faults on simulated nodes. An independent client is
/// the oracle for the status, and for the real alert program, to which the nodes' states are
/// replayed afterward.
class ReportedOutcomeTest {
  /// Slow enough that a busy computer does not lose simulated seconds between two polls.
  private static final double SPEED = 10;

  /// The age up to which the alert program accepts a successful check.
  private static final Duration HEALTH_CHECK_AGE = Duration.ofSeconds(4);

  private static final int FAULTS = 6;
  private static final List<String> NODES = List.of("alice", "bob");

  @TempDir private Path directory;

  /// The nodes at one moment, as the alert program would have seen them.
  private record Snapshot(Instant time, ClusterStatus status, Map<String, List<String>> outputs) {}

  @Tag("slow")
  @Test
  void theStatusAndTheAlertsAgreeWithAClient() throws Exception {
    compare(1);
  }

  @Tag("exhaustive")
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {2, 3, 4, 5, 6, 7, 8})
  void andWithMoreSeeds(long seed) throws Exception {
    compare(seed);
  }

  private void compare(long seed) throws Exception {
    var writes = new CopyOnWriteArrayList<Instant>();
    var views = new CopyOnWriteArrayList<OutcomeOracle.View>();
    var snapshots = new CopyOnWriteArrayList<Snapshot>();
    List<String> faults;
    Instant end;
    try (var cluster = new SimulatedCluster(PlatformName.DEBIAN_COROSYNC)) {
      cluster.apply();
      cluster.simulation.speed(SPEED);
      try (ExecutorService observers = Executors.newVirtualThreadPerTaskExecutor()) {
        List<Future<?>> running =
            List.of(
                observers.submit(() -> write(cluster, writes)),
                observers.submit(() -> watch(cluster, views, snapshots)));
        try {
          // On a busy computer, the first poll can take longer than any fixed pause.
          Instant deadline = Instant.now().plus(Duration.ofMinutes(2));
          do {
            cluster.simulation.sleep(Duration.ofSeconds(10));
          } while (views.stream().noneMatch(view -> view.overall().equals("GOOD"))
              && Instant.now().isBefore(deadline));
          faults = new RandomFaults(cluster.simulation, new Random(seed)).inject(FAULTS);
          end = cluster.simulation.clock().instant();
          assertThat(running).as("the observers have stopped").noneMatch(Future::isDone);
        } finally {
          observers.shutdownNow();
        }
      }
    }

    var oracle = new OutcomeOracle(List.copyOf(writes), end);
    assertThat(oracle.longOutages()).as("%s", faults).isNotEmpty();
    assertThat(views).anyMatch(view -> view.overall().equals("GOOD"));
    assertThat(oracle.wrongViews(views)).as("%s", faults).isEmpty();
    assertThat(oracle.wrongAlerts(replay(snapshots, writes))).as("%s", faults).isEmpty();
  }

  private static Void write(SimulatedCluster cluster, List<Instant> writes)
      throws InterruptedException {
    ProbeTarget database = cluster.database();
    for (long row = 0; ; cluster.simulation.sleep(Duration.ofMillis(500))) {
      try (ProbeConnection connection = database.open()) {
        while (true) {
          connection.write(1, row++);
          writes.add(cluster.simulation.clock().instant());
          cluster.simulation.sleep(Duration.ofMillis(400));
        }
      } catch (ProbeException refused) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
      }
    }
  }

  /// Polls as the GUI does.
  private static Void watch(
      SimulatedCluster cluster, List<OutcomeOracle.View> views, List<Snapshot> snapshots)
      throws InterruptedException {
    Clock clock = cluster.simulation.clock();
    PollMemory past = PollMemory.NONE;
    try (var watch = new ClusterWatch(cluster.simulation.spec(), cluster.nodes, clock)) {
      while (true) {
        ClusterStatus status = watch.read();
        Instant now = clock.instant();
        past = past.after(status);
        ClusterHealth health = ClusterHealth.of(status, past);
        views.add(
            new OutcomeOracle.View(
                now,
                health.overall().name(),
                Texts.in(Locale.ENGLISH).format(health.headline().summary().what())));
        if (snapshots.isEmpty() || !now.isBefore(snapshots.getLast().time().plusSeconds(9))) {
          snapshots.add(new Snapshot(now, status, outputs(cluster, status)));
        }
        cluster.simulation.sleep(Duration.ofSeconds(2));
      }
    }
  }

  private static Map<String, List<String>> outputs(SimulatedCluster cluster, ClusterStatus status)
      throws InterruptedException {
    var outputs = new HashMap<String, List<String>>();
    for (NodeReport report : status.nodes().stream().filter(NodeReport::answered).toList()) {
      var texts = new ArrayList<String>();
      try {
        for (String command :
            List.of(
                "crm_mon -1 -r --output-as=xml",
                "cibadmin --query -o constraints",
                "cat /proc/drbd")) {
          texts.add(cluster.nodes.get(report.node()).run(Run.script(command)).output());
        }
        outputs.put(report.node(), texts);
      } catch (RemoteException poweredOff) {
        outputs.remove(report.node());
      }
    }
    return outputs;
  }

  private List<OutcomeOracle.Alert> replay(List<Snapshot> snapshots, List<Instant> writes)
      throws Exception {
    var programs = new AlertCluster(directory);
    var alerts = new ArrayList<OutcomeOracle.Alert>();
    long previous = snapshots.getFirst().time().getEpochSecond();
    for (Snapshot snapshot : snapshots) {
      long pause = snapshot.time().getEpochSecond() - previous;
      previous += pause;
      programs.flag("partitioned", snapshot.status().partitioned());
      for (String name : NODES) {
        AlertNode node = programs.node(name);
        List<String> outputs = snapshot.outputs().get(name);
        programs.power(node, outputs != null);
        if (outputs != null) {
          node.shows(outputs.get(0), outputs.get(1), outputs.get(2));
          node.checks(clientCheck(snapshot, name, writes), programs.now() + pause);
        }
      }
      programs
          .after(pause)
          .forEach(sent ->
              alerts.add(
                  new OutcomeOracle.Alert(
                      snapshot.time(), sent.isUrgent() ? "now" : "", sent.text())));
    }
    return alerts;
  }

  /// Converts the status's client check to the format of `futago-health`, which simulated nodes
  /// lack. The status omits the check while the database cannot be running. It also reuses a
  /// success for up to 25 seconds, whereas `futago-health` would have noticed the outage by then.
  private static String clientCheck(Snapshot snapshot, String node, List<Instant> writes) {
    Instant earliest = snapshot.time().minus(HEALTH_CHECK_AGE);
    boolean isServing =
        writes.stream()
            .anyMatch(write -> write.isAfter(earliest) && write.isBefore(snapshot.time()));
    return snapshot.status().evidence().clients().stream()
        .filter(check -> check.node().equals(node))
        .filter(check -> isServing || check.result() != ClientCheck.Result.OK)
        .findFirst()
        .map(check ->
            check.result().name().toLowerCase(Locale.ROOT).replace('_', '-')
                + " "
                + check.active()
                + " ok")
        .orElse("no-answer false ok");
  }
}
