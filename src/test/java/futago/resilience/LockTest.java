package futago.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.EventListener;
import futago.engine.Refusal;
import futago.engine.RunEvent;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest;
import futago.remote.LockHolder;
import futago.remote.NodeLock;
import futago.remote.RemoteNode;
import futago.simulator.SimulatedCluster;
import futago.simulator.Simulation;
import futago.simulator.machine.Faults;
import futago.spec.EachStack;
import futago.spec.PlatformName;
import futago.text.Message;
import futago.text.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;

/// Tests the lock that prevents concurrent runs on the same nodes.
@Timeout(120)
class LockTest {
  /// Slow enough that lock heartbeats arrive in time on a busy machine.
  private static final double SPEED = 20;

  private SimulatedCluster cluster;
  private Simulation simulation;

  @BeforeEach
  void start() throws Exception {
    start(PlatformName.DEBIAN_COROSYNC);
  }

  private void start(PlatformName platform) throws Exception {
    cluster = new SimulatedCluster(platform, SPEED);
    simulation = cluster.simulation;
  }

  @AfterEach
  void end() {
    cluster.close();
  }

  private RunOutcome apply(Set<String> allowed) throws Exception {
    return apply(allowed, new ArrayList<>());
  }

  private RunOutcome apply(Set<String> allowed, List<RunEvent> events) throws Exception {
    return cluster.apply(RunOptions.defaults().until("ossettings").erasing(allowed), events::add);
  }

  private static List<String> noticed(List<RunEvent> events) {
    return events.stream()
        .filter(RunEvent.Noticed.class::isInstance)
        .map(event -> Texts.in(Locale.ENGLISH).format(((RunEvent.Noticed) event).what()))
        .toList();
  }

  private static String said(RunOutcome outcome) {
    assertThat(outcome).isInstanceOf(RunOutcome.Refused.class);
    List<Refusal> refusals = ((RunOutcome.Refused) outcome).refusals();
    assertThat(refusals).hasSize(1);
    return Texts.in(Locale.ENGLISH).format(refusals.getFirst().conflict().found());
  }

  @Tag("medium")
  @ParameterizedTest
  @EachStack
  void oneOfTwoAtOnce(PlatformName platform) throws Exception {
    end();
    start(platform);
    List<RunOutcome> outcomes;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<RunOutcome> apply = () -> apply(Set.of());
      List<Future<RunOutcome>> both = threads.invokeAll(List.of(apply, apply));
      outcomes = List.of(both.getFirst().get(), both.getLast().get());
    }
    assertThat(outcomes).filteredOn(RunOutcome.Done.class::isInstance).hasSize(1);
    RunOutcome refused =
        outcomes.stream().filter(RunOutcome.Refused.class::isInstance).findFirst().orElseThrow();
    assertThat(said(refused))
        .contains(System.getProperty("user.name") + "@")
        .contains("\"pgha\"")
        .contains("Wait for that run to finish");
    assertThat(refused.summary().changes()).isZero();
    assertThat(SimulatedLock.isOn(simulation, "alice")).isFalse();
    assertThat(SimulatedLock.isOn(simulation, "bob")).isFalse();
    assertThat(simulation.unknownCommands()).isEmpty();
  }

  @Tag("medium")
  @Test
  void whoIsAtWorkIsNotDisturbed() throws Exception {
    // A timestamp in the future keeps the lock fresh however long the test takes.
    SimulatedLock.takenByCarol(simulation, Duration.ofDays(-1));

    RunOutcome refused = apply(Set.of(NodeLock.confirmationToken("alice")));

    assertThat(said(refused))
        .contains("alice is locked by carol@far-away", "last active")
        .contains("2026-01-02T03:04:05Z");
    assertThat(((RunOutcome.Refused) refused).refusals().getFirst().conflict().subject()).isEmpty();
    assertThat(SimulatedLock.holder(simulation, "alice")).contains("carol");
    assertThat(SimulatedLock.isOn(simulation, "bob")).isFalse();
  }

  @Tag("medium")
  @Test
  void oneThatFellSilentIsTakenOverWhereThatIsAllowed() throws Exception {
    SimulatedLock.takenByCarol(simulation, Duration.ofMinutes(30));

    RunOutcome refused = apply(Set.of());
    assertThat(said(refused)).contains("carol@far-away").contains("--take-over-lock");
    String word = ((RunOutcome.Refused) refused).refusals().getFirst().conflict().subject();
    assertThat(word).isEqualTo("alice:lock");

    var events = new ArrayList<RunEvent>();
    assertThat(apply(Set.of(word), events)).isInstanceOf(RunOutcome.Done.class);
    assertThat(noticed(events))
        .singleElement()
        .asString()
        .contains("carol@far-away", "on alice", "2026-01-02T03:04:05Z", "broke the lock");
    assertThat(SimulatedLock.isOn(simulation, "alice")).isFalse();
  }

  /// Covers the stale lock that `kill -9` leaves when the next run starts on the same machine.
  @Tag("medium")
  @Test
  void oneWhoseProcessIsGoneIsTakenWithoutAsking() throws Exception {
    LockHolder here = leaveLockOfDeadProcess();

    var events = new ArrayList<RunEvent>();
    assertThat(apply(Set.of(), events)).isInstanceOf(RunOutcome.Done.class);

    assertThat(noticed(events))
        .singleElement()
        .asString()
        .contains(here.user() + "@" + here.host(), "on alice", here.since().toString())
        .contains("Replaced a stale lock");
  }

  private LockHolder leaveLockOfDeadProcess() throws Exception {
    LockHolder here = LockHolder.forCurrentProcess("pgha", simulation.clock().instant());
    try (RemoteNode alice = cluster.connect(simulation.spec().firstNode())) {
      Process killed = new ProcessBuilder("sleep", "600").start();
      String process =
          killed.pid() + "@" + killed.info().startInstant().orElseThrow().toEpochMilli();
      var dead =
          new LockHolder(
              here.id(), here.user(), here.host(), process, here.description(), here.since());
      assertThat(NodeLock.acquire(alice, dead, false)).isInstanceOf(NodeLock.Taken.class);
      assertThat(NodeLock.acquire(alice, here, false)).isInstanceOf(NodeLock.Held.class);
      killed.destroyForcibly().waitFor();
    }
    return here;
  }

  @Tag("medium")
  @Test
  void aRunThatIsCancelledOrFailsGivesItBack() throws Exception {
    simulation.faults("bob").add(line -> line.contains("futago_write"), new Faults.Fail(1, ""));

    assertThat(apply(Set.of())).isInstanceOf(RunOutcome.Failed.class);

    assertThat(SimulatedLock.isOn(simulation, "alice")).isFalse();
    assertThat(SimulatedLock.isOn(simulation, "bob")).isFalse();
  }

  @Tag("medium")
  @Test
  void itsHolderLosesItOnlyOnce() throws Exception {
    try (RemoteNode alice = cluster.connect(simulation.spec().firstNode())) {
      LockHolder here = LockHolder.forCurrentProcess("pgha", simulation.clock().instant());
      var lock = ((NodeLock.Taken) NodeLock.acquire(alice, here, false)).lock();
      assertThat(lock.heartbeat()).isTrue();
      simulation.machine("alice").launcher().run("", "rm", "-rf", NodeLock.PATH);
      SimulatedLock.takenByCarol(simulation, Duration.ZERO);

      assertThat(lock.heartbeat()).isFalse();
      lock.release();
      assertThat(SimulatedLock.holder(simulation, "alice")).contains("carol");
    }
  }

  @Tag("slow")
  @Test
  void anActionOnTheClusterIsRefusedLikewiseAndSaysWhoseLockItReplaced() throws Exception {
    cluster.apply();
    SimulatedLock.takenByCarol(simulation, Duration.ofDays(-1));
    OperationResult refused = cluster.carryOut(switchover(), EventListener.NONE);
    assertThat(refused).isInstanceOf(OperationResult.Refused.class);
    assertThat(refused.after().groupOn()).contains("alice");

    simulation.machine("alice").launcher().run("", "rm", "-rf", NodeLock.PATH);
    LockHolder here = leaveLockOfDeadProcess();
    var noticed = new ArrayList<Message>();
    OperationResult result =
        cluster.carryOut(
            switchover(),
            event -> {
              if (event instanceof RunEvent.Noticed notice) {
                noticed.add(notice.what());
              }
            });
    assertThat(result).isInstanceOf(OperationResult.Done.class);
    assertThat(noticed).extracting(Message::key).containsExactly("remote.lock.replaced");
    assertThat(noticed.getFirst().arguments()).contains(here.user() + "@" + here.host());
  }

  private Proposal.Ready switchover() throws InterruptedException {
    return (Proposal.Ready) cluster.plan(new ActionRequest.Switchover(Optional.empty()));
  }
}
