package futago.cluster.reading;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerService;
import futago.command.ProbeScript;
import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.RemoteNode;
import futago.spec.PlatformName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class ClusterReaderTest {
  private static final String HEALTHY = Captures10.text("s1-both-online");
  private static final String USAGE =
      "crm_mon - Provides a summary of cluster's current state.\n\nUsage: crm_mon mode [options]\n";

  private final CapturedNode alice = new CapturedNode("alice", Captures.DEBIAN_12, "healthy");
  private final CapturedNode bob = new CapturedNode("bob", Captures.DEBIAN_12, "healthy");

  @Test
  void asksEachNodeOnce() throws Exception {
    ClusterStatus status = Example.status(alice, bob);

    assertThat(status.taken()).isEqualTo(Example.NOW);
    assertThat(status.cluster()).isEqualTo("pgha");
    assertThat(status.pacemaker().orElseThrow().seenFrom()).isEqualTo("alice");
    assertThat(status.groupOn()).contains("alice");
    assertThat(status.virtualIpOn()).contains("alice");
    assertThat(status.nodes())
        .allMatch(NodeReport::answered)
        .allMatch(report -> report.pacemaker() == PacemakerService.RUNNING)
        .allMatch(report -> report.drbd().isPresent())
        .extracting(NodeReport::node)
        .containsExactly("alice", "bob");
    assertThat(alice.polls()).hasSize(1);
    assertThat(bob.polls()).hasSize(1);
    assertThat(alice.isClosed()).isTrue();
  }

  @Test
  void theFirstNodeIsDead() throws Exception {
    try (ClusterNodes nodes =
        Example.nodes(
            () -> {
              throw CapturedNode.unreachable("alice");
            },
            () -> bob)) {
      ClusterStatus status = Example.reader(nodes).read();

      assertThat(status.pacemaker().orElseThrow().seenFrom()).isEqualTo("bob");
      NodeReport report = status.report("alice").orElseThrow();
      assertThat(report.answered()).isFalse();
      assertThat(report.pacemaker()).isEqualTo(PacemakerService.UNKNOWN);
      assertThat(report.trouble().orElseThrow().what().key()).isEqualTo("remote.timed-out");
    }
  }

  @Test
  void aNodeThatHangsIsNotWaitedForForLong() throws Exception {
    var hanging = new CountDownLatch(1);
    var interrupted = new CountDownLatch(1);
    bob.answersAfter(hanging);
    alice.whenAsked(_ -> {
      hanging.countDown();
      try {
        new CountDownLatch(1).await();
        throw new AssertionError();
      } catch (InterruptedException e) {
        interrupted.countDown();
        throw e;
      }
    });
    try (ClusterNodes nodes = Example.nodes(() -> alice, () -> bob)) {
      var reader =
          new ClusterReader(Example.SPEC, nodes, InstantSource.system(), Duration.ofMillis(20));

      ClusterStatus status = reader.read();

      assertThat(status.pacemaker().orElseThrow().seenFrom()).isEqualTo("bob");
      assertThat(status.report("alice").orElseThrow().trouble().orElseThrow().what().key())
          .isEqualTo("cluster.no-answer");
      assertThat(interrupted.await(30, TimeUnit.SECONDS)).as("given up").isTrue();
    }
  }

  @Test
  void aNodeThatIsRefusedAtOnceDoesNotHurryTheOther() throws Exception {
    var refused = new CountDownLatch(1);
    NodeAccess dead =
        () -> {
          refused.countDown();
          throw CapturedNode.unreachable("alice");
        };
    bob.whenAsked(run -> {
      refused.await();
      Thread.sleep(Duration.ofMillis(100));
      return bob.answer(run, Captures.DEBIAN_12, "healthy");
    });
    try (ClusterNodes nodes = Example.nodes(dead, () -> bob)) {
      var reader =
          new ClusterReader(Example.SPEC, nodes, InstantSource.system(), Duration.ofMillis(1));

      assertThat(reader.read().pacemaker()).isPresent();
    }
  }

  @Test
  void connectionsAreKeptAndADeadNodeIsTriedAgain() throws Exception {
    var tries = new AtomicInteger();
    NodeAccess flaky =
        () -> {
          if (tries.incrementAndGet() == 1) {
            throw CapturedNode.unreachable("alice");
          }
          return alice;
        };
    try (ClusterNodes nodes = Example.nodes(flaky, () -> bob)) {
      ClusterReader reader = Example.reader(nodes);
      assertThat(reader.read().report("alice").orElseThrow().answered()).isFalse();
      assertThat(reader.read().report("alice").orElseThrow().answered()).isTrue();
      assertThat(reader.read().report("alice").orElseThrow().answered()).isTrue();
    }
    assertThat(tries).hasValue(2);
  }

  @Test
  void anAnswerThatIsCutShortIsSaidToBe() throws Exception {
    alice.whenAsked(run -> cut(run, 3000));

    ClusterStatus status = Example.status(alice, bob);

    NodeReport report = status.report("alice").orElseThrow();
    assertThat(report.trouble().orElseThrow().what().key()).isEqualTo("cluster.unreadable-answer");
    assertThat(report.drbd()).isEmpty();
    assertThat(status.pacemaker().orElseThrow().seenFrom()).isEqualTo("bob");
  }

  private CommandResult cut(Run run, int length) {
    String whole = alice.answer(run, Captures.DEBIAN_12, "healthy").output();
    return new CommandResult(0, whole.substring(0, Math.min(length, whole.length())), "");
  }

  /// The user might close the window while a connection attempt is waiting at a prompt.
  @Test
  void closingWaitsForNobodyAndWhoOpensClosesAfterwards() throws Exception {
    var asked = new CountDownLatch(1);
    var answered = new CountDownLatch(1);
    ClusterNodes nodes =
        Example.nodes(
            () -> {
              asked.countDown();
              answered.await();
              return alice;
            },
            () -> bob);
    var connection = new CompletableFuture<RemoteNode>();
    Thread.startVirtualThread(() -> {
      try {
        connection.complete(nodes.get("alice"));
      } catch (Exception e) {
        connection.completeExceptionally(e);
      }
    });
    assertThat(asked.await(30, TimeUnit.SECONDS)).isTrue();

    nodes.close();
    assertThat(alice.isClosed()).isFalse();

    answered.countDown();
    assertThat(connection.get(30, TimeUnit.SECONDS)).isSameAs(alice);
    assertThat(alice.isClosed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"0, true", "1, true", "1, false"})
  void howeverXmlIsRefused(int status, boolean usage) {
    El6Answers answers =
        El6Answers.showing(HEALTHY).with("crm_mon.xml", status, usage ? USAGE : "");

    assertThat(Example.el6(answers, answers).groupOn()).contains("alice");
  }

  @Test
  void anAnswerThatIsCutAnywhereIsNoState() throws Exception {
    var node = new CapturedNode("alice", El6Answers.showing(HEALTHY).all());
    int whole = node.run(everything()).output().length();

    for (int length = 0; length < whole - 1; length++) {
      int kept = length;
      var cut = new CapturedNode("alice", Map.of());
      cut.whenAsked(run -> new CommandResult(0, node.run(run).output().substring(0, kept), ""));
      NodeAnswer answer = poll().ask(cut, Duration.ofMinutes(1));
      assertThat(answer.view()).as("cut after %d", length).isEmpty();
      assertThat(answer.report().trouble()).isPresent();
    }
    assertThat(poll().ask(node, Duration.ofMinutes(1)).view()).isPresent();
  }

  private static Run everything() {
    return ProbeScript.of(new StatusQueries(Example.EL6).allProbes()).lean();
  }

  private static NodePoll poll() {
    return new NodePoll(Example.EL6, "alice", InstantSource.fixed(Example.NOW));
  }

  @Test
  void aDeadNodeDoesNotKeepThePlatformSecret() {
    var dead = new CapturedNode("alice", El6Answers.showing(HEALTHY).all());
    dead.dies();
    var alive = new CapturedNode("bob", El6Answers.bobShowing(HEALTHY).all());

    assertThat(Example.el6(dead, alive).platform()).contains(PlatformName.EL6_HEARTBEAT);
    dead.whenAsked(_ -> new CommandResult(0, "", ""));
    assertThat(Example.el6(dead, dead).platform()).isEmpty();
  }

  @Test
  void whatTheNodesSayCountsMoreThanWhatTheSpecSays() {
    var alice = new CapturedNode("alice", El6Answers.showing(HEALTHY).all());
    var bob = new CapturedNode("bob", El6Answers.bobShowing(HEALTHY).all());

    assertThat(Example.SPEC.platform()).contains(PlatformName.DEBIAN_COROSYNC);
    assertThat(Example.status(alice, bob).platform()).contains(PlatformName.EL6_HEARTBEAT);
  }
}
