package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Captures;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.Example;
import futago.cluster.reading.Situation;
import futago.engine.EventListener;
import futago.engine.JournalReader;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.operation.OperationResult.Done;
import futago.operation.OperationResult.Failed;
import futago.operation.Proposal;
import futago.remote.CommandResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ClusterActionsTest {
  private static final String STACK = Captures.DEBIAN_12;

  /// A pace at which pauses take no time. The tests advance the clock themselves.
  private static final double NO_PAUSES = 1e6;

  private static final String SCORE_OF_BOB =
      """
      <node name="bob">
            <attribute name="master-drbd" value="10000"/>
          </node>\
      """;

  private final AtomicReference<Instant> now = new AtomicReference<>(Example.NOW);
  private final InstantSource clock = now::get;
  private final CapturedNode alice = new CapturedNode("alice", STACK, "healthy");
  private final CapturedNode bob = new CapturedNode("bob", STACK, "healthy");
  private final ClusterNodes nodes = Example.nodes(() -> alice, () -> bob);
  private final ClusterActions actions = new ClusterActions(Example.SPEC, nodes, clock, NO_PAUSES);

  @AfterEach
  void close() {
    nodes.close();
  }

  @Test
  void switchover() throws Exception {
    var ready = ready(new ActionRequest.Switchover(Optional.empty()));
    alice.takes(
        "crm_resource --move",
        () -> {
          pass(Duration.ofSeconds(33));
          bothShow("moved-constraints-left");
        });

    Done done = (Done) actions.execute(ready, EventListener.NONE);

    assertThat(done.took()).isEqualTo(Duration.ofSeconds(33));
    assertThat(done.after().groupOn()).contains("bob");
    assertThat(done.message().key()).isEqualTo("cluster.done.switchover");
  }

  @Test
  void aCommandThatFails() throws Exception {
    var ready = ready(new ActionRequest.Switchover(Optional.of("bob")));
    alice.gives(
        "crm_resource --move", new CommandResult(1, "", "a\npgsql did not\u001b[1m start\n"));

    Failed failed = (Failed) actions.execute(ready, EventListener.NONE);

    assertThat(failed.why())
        .isEqualTo(Finding.of("cluster.failed.command", "alice", 1, "pgsql did not start"));
    assertThat(failed.after().pacemaker()).isPresent();
  }

  @Test
  void aNodeThatIsLostMeanwhile() throws Exception {
    var ready = ready(new ActionRequest.Standby("alice"));
    alice.does(
        "CHECKPOINT",
        _ -> {
          alice.dies();
          bob.shows(STACK, "offline-bob");
          throw CapturedNode.unreachable("alice");
        });

    Failed failed = (Failed) actions.execute(ready, EventListener.NONE);

    assertThat(failed.why().what().key()).isEqualTo("remote.timed-out");
    assertThat(failed.after().pacemaker()).isEmpty();
  }

  @Test
  void standby() throws Exception {
    var ready = ready(new ActionRequest.Standby("bob"));
    alice.takes("--name standby", () -> bothShow("standby-bob"));

    assertThat(actions.execute(ready, EventListener.NONE)).isInstanceOf(Done.class);
    assertThat(alice.ran()).anyMatch(line -> line.endsWith("--name standby --update on"));
  }

  @Test
  void aWaitEndsAtItsDeadlineAndSaysWhatItSawLast() throws Exception {
    var ready = ready(new ActionRequest.Standby("bob"));
    alice.does(
        "--wait",
        _ -> {
          pass(Duration.ofMinutes(1));
          return new CommandResult(1, "Pending actions:\n", "Timeout occurred\n");
        });

    Failed failed = (Failed) actions.execute(ready, EventListener.NONE);

    assertThat(failed.why().what().key()).isEqualTo("cluster.failed.wait");
    assertThat(failed.why().what().arguments()).endsWith(600L, "Timeout occurred");
    assertThat(failed.took()).isBetween(Duration.ofMinutes(10), Duration.ofSeconds(601));
  }

  @Test
  void cleanup() throws Exception {
    alice.shows(STACK, "group-stopped-silently");
    var ready = ready(new ActionRequest.Cleanup(Optional.empty()));

    assertThat(actions.execute(ready, EventListener.NONE)).isInstanceOf(Failed.class);

    alice.shows(STACK, "healthy");
    assertThat(actions.execute(ready, EventListener.NONE)).isInstanceOf(Done.class);
    assertThat(alice.ran()).contains("crm_resource --refresh --resource group_pgsql");
  }

  /// Refreshing the DRBD resource would restart the database that depends on it.
  @Test
  void besideARunningDatabaseOnlyFailuresAreForgotten() throws Exception {
    alice.shows(STACK, "healthy");
    alice.gives("--locate", new CommandResult(1, "", ""));
    var ready = ready(new ActionRequest.Cleanup(Optional.of("ms_drbd")));

    assertThat(actions.execute(ready, EventListener.NONE)).isInstanceOf(Done.class);
    assertThat(alice.ran())
        .contains("crm_resource --cleanup --resource ms_drbd")
        .noneMatch(line -> line.contains("--refresh"));
  }

  /// A node that has just rejoined has no promotion score until the DRBD resource agent monitors
  /// it.
  @Test
  void whatPassesByItselfIsWaitedForAndSaidOnce() throws Exception {
    scoreBobAfter(Duration.ofSeconds(9));
    var said = new ArrayList<Finding>();
    assertThat(proposeSwitchover(said)).isInstanceOf(Proposal.Ready.class);
    assertThat(said)
        .extracting(each -> each.what().key())
        .containsExactly("cluster.finding.no-promotion");
    assertThat(now.get()).isBetween(Example.NOW.plusSeconds(9), Example.NOW.plusSeconds(15));
  }

  @Test
  void theWaitEndsAtItsTimeout() throws Exception {
    scoreBobAfter(Duration.ofDays(1));
    var said = new ArrayList<Finding>();
    assertThat(proposeSwitchover(said)).isEqualTo(new Proposal.Refused(said.getFirst(), true));
    assertThat(now.get()).isBetween(Example.NOW.plusSeconds(60), Example.NOW.plusSeconds(70));
  }

  @Test
  void whatWillNotPassIsRefusedAtOnce() throws Exception {
    alice.shows(STACK, "standby-bob");
    bob.shows(STACK, "standby-bob");
    var said = new ArrayList<Finding>();
    assertThat(proposeSwitchover(said)).isInstanceOf(Proposal.Refused.class);
    assertThat(said).isEmpty();
  }

  @Test
  void nothingIsDiscardedIfTheClusterHasChangedSinceTheConfirmation() throws Exception {
    List<String> managed =
        List.of(
            "both: maintenance-mode=\"true\" -> maintenance-mode=\"false\"",
            "both: managed=\"false\" -> managed=\"true\"");
    ClusterStatus splitBrain = new Situation(STACK, "split-brain-detected", managed).status();
    var ready = (Proposal.Ready) actions.plan(new ActionRequest.Repair("alice", false), splitBrain);

    Failed failed = (Failed) actions.execute(ready, EventListener.NONE);

    assertThat(failed.why().what().key()).isEqualTo("operation.changed");
    assertThat(alice.ran()).noneMatch(line -> line.contains("discard-my-data"));
  }

  /// A node that has rebooted without having fenced its peer does not trust its own disk.
  @Test
  void aRepairCanKeepADiskThatIsOnlyConsistent() throws Exception {
    List<String> changes = List.of("both: ds:UpToDate/ -> ds:Consistent/");
    ClusterStatus splitBrain = new Situation(STACK, "split-brain-detected", changes).status();

    assertThat(actions.plan(new ActionRequest.Repair("alice", false), splitBrain))
        .isInstanceOf(Proposal.Ready.class);
  }

  @Test
  void anActionIsJournaledWithItsNameAndItsVerdict(@TempDir Path state) throws Exception {
    var ready = ready(new ActionRequest.Switchover(Optional.empty()));
    assertThat(journalingIn(state).execute(ready, EventListener.NONE)).isInstanceOf(Failed.class);
    List<RunEvent> events =
        JournalReader.read(JournalReader.latest(state, Example.SPEC.name()).orElseThrow());
    assertThat(((RunEvent.RunStarted) events.getFirst()).operation()).contains("test action");
    var outcome = (RunOutcome.Failed) ((RunEvent.RunFinished) events.getLast()).outcome();
    assertThat(outcome.failures().getFirst().what().key())
        .isEqualTo("cluster.failed.group-elsewhere");
  }

  @Test
  void anActionRunsEvenIfNoJournalCanBeWritten(@TempDir Path directory) throws Exception {
    Path notADirectory = Files.createFile(directory.resolve("state"));
    var ready = ready(new ActionRequest.Standby("bob"));
    alice.takes("--name standby", () -> bothShow("standby-bob"));
    assertThat(journalingIn(notADirectory).execute(ready, EventListener.NONE))
        .isInstanceOf(Done.class);
  }

  private void bothShow(String state) {
    alice.shows(STACK, state);
    bob.shows(STACK, state);
  }

  /// Makes each status query take 2 s, and withholds bob's promotion score for the given time.
  private void scoreBobAfter(Duration time) {
    alice.whenAsked(run -> {
      pass(Duration.ofSeconds(2));
      return now.get().isBefore(Example.NOW.plus(time))
          ? alice.answerWith(run, SCORE_OF_BOB, "")
          : alice.answer(run, STACK, "healthy");
    });
  }

  private ClusterActions journalingIn(Path state) {
    return new ClusterActions(actions.cluster(), Optional.of(state));
  }

  private Proposal proposeSwitchover(List<Finding> said) throws Exception {
    var switchover = new ActionOperation(new ActionRequest.Switchover(Optional.of("bob")));
    return actions.cluster().propose(switchover, Duration.ofMinutes(1), said::add);
  }

  private Proposal.Ready ready(ActionRequest request) throws InterruptedException {
    return (Proposal.Ready) actions.plan(request);
  }

  private void pass(Duration time) {
    now.updateAndGet(at -> at.plus(time));
  }
}
