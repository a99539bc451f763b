package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Captures10;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.El6Answers;
import futago.cluster.reading.Example;
import futago.command.Action;
import futago.command.Run;
import futago.command.WaitFor;
import futago.engine.EventListener;
import futago.operation.OperationResult;
import futago.operation.OperationResult.Done;
import futago.operation.OperationResult.Failed;
import futago.operation.Proposal;
import futago.remote.CommandResult;
import futago.text.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests actions on the cluster from the 2014 talk, with a spec that does not name the platform.
@Timeout(60)
class El6ActionsTest {
  private static final String ON_ALICE = Captures10.text("s1-both-online");
  private static final String ON_BOB = Captures10.screen("power-off", "00:37:56");

  private final AtomicReference<Instant> now = new AtomicReference<>(Example.NOW);
  private final CapturedNode alice = new CapturedNode("alice", El6Answers.showing(ON_ALICE).all());
  private final CapturedNode bob = new CapturedNode("bob", El6Answers.bobShowing(ON_ALICE).all());
  private final ClusterNodes nodes = Example.nodes(() -> alice, () -> bob);
  private final ClusterActions actions = new ClusterActions(Example.EL6, nodes, now::get, 1);

  @AfterEach
  void close() {
    nodes.close();
  }

  private void show(String screen) {
    alice.shows(El6Answers.showing(screen).all());
    bob.shows(El6Answers.bobShowing(screen).all());
  }

  private Proposal.Ready ready(ActionRequest request) throws InterruptedException {
    return (Proposal.Ready) actions.plan(request);
  }

  private static List<String> commands(Proposal.Ready plan) {
    return plan.plan().actions().stream().map(El6ActionsTest::words).toList();
  }

  private static String words(Action action) {
    return switch (action) {
      case Run run -> String.join(" ", run.argv());
      case WaitFor wait -> wait.what().key();
      case Action other -> throw new AssertionError(other);
    };
  }

  @Test
  void switchoverByForce() throws Exception {
    var ready = ready(new ActionRequest.Switchover(Optional.empty()));

    assertThat(commands(ready).getFirst()).endsWith("-c CHECKPOINT");
    assertThat(commands(ready).getLast())
        .contains("crm resource migrate \"$group\" \"$node\" force", "crm resource unmigrate")
        .endsWith("group_pgsql 300 bob filesystem ipaddr pgsql");
    alice.takes("crm resource migrate", () -> show(ON_BOB));
    assertThat(actions.execute(ready, EventListener.NONE))
        .isInstanceOfSatisfying(
            Done.class, done -> assertThat(done.after().groupOn()).contains("bob"));
  }

  @Test
  void standbyOfTheActiveNode() throws Exception {
    var ready = ready(new ActionRequest.Standby("alice"));

    assertThat(commands(ready))
        .hasSize(4)
        .endsWith("crm node standby alice", "platform.wait.cluster-idle");
    assertThat(ready.announcement())
        .containsExactly(Message.of("cluster.expect.standby-moves", "alice", "bob"));
    assertThat(executeEndingAt(ready, "00:15:13")).isInstanceOf(Failed.class);
    assertThat(executeEndingAt(ready, "00:15:24")).isInstanceOf(Done.class);
  }

  private OperationResult executeEndingAt(Proposal.Ready standby, String time) throws Exception {
    show(ON_ALICE);
    String screen = Captures10.screen("standby-and-online", time);
    alice.takes("crm node standby", () -> show(screen));
    return actions.execute(standby, EventListener.NONE);
  }

  @Test
  void oneNodeIsDeadAndTheOtherIsStillToldWhatItRuns() throws Exception {
    show(Captures10.text("s6-threshold"));
    alice.whenRun(_ -> {
      throw CapturedNode.unreachable("alice");
    });

    var ready = ready(new ActionRequest.Cleanup(Optional.empty()));

    assertThat(ready.plan().nodes().getFirst().name()).isEqualTo("bob");
    assertThat(commands(ready)).contains("crm resource cleanup group_pgsql");
    bob.gives("crm resource cleanup", new CommandResult(1, "", "Timed out\n"));
    assertThat(actions.execute(ready, EventListener.NONE)).isInstanceOf(Failed.class);
  }
}
