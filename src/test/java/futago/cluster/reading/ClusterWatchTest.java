package futago.cluster.reading;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.ClusterHealth;
import futago.cluster.health.PollMemory;
import futago.cluster.health.StatusText;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerService;
import futago.text.Texts;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("medium")
class ClusterWatchTest {
  private final CapturedNode alice = new CapturedNode("alice", Captures.DEBIAN_12, "healthy");
  private final CapturedNode bob = new CapturedNode("bob", Captures.DEBIAN_12, "healthy");

  /// Has a long timeout, so that a responding node never times out on a busy test machine.
  @AutoClose private final ClusterWatch watch = watch(Duration.ofSeconds(20), () -> Example.NOW);

  /// Has a short timeout, for tests with hanging nodes.
  @AutoClose private final ClusterWatch hurried = watch(Duration.ofSeconds(2), () -> Example.NOW);

  private ClusterWatch watch(Duration timeout, InstantSource clock) {
    return new ClusterWatch(
        Example.SPEC, Example.nodes(() -> alice, () -> bob), clock, timeout, timeout, timeout);
  }

  @Test
  void readsTheSameAsOneReading() throws Exception {
    assertThat(watch.read()).isEqualTo(Example.status("healthy"));
  }

  @Test
  void aNodeThatOwesAnAnswerIsNotAskedAgainAndItsAnswerIsTakenWhenItComes() throws Exception {
    var asked = new AtomicInteger();
    var release = new CountDownLatch(1);
    alice.whenAsked(run -> {
      asked.incrementAndGet();
      release.await();
      return alice.answer(run, Captures.DEBIAN_12, "healthy");
    });
    for (int i = 0; i < 5; i++) {
      assertThat(hurried.read().nodes().getFirst().answered()).isFalse();
    }
    assertThat(asked).hasValue(1);

    release.countDown();
    ClusterStatus status = hurried.read();
    while (!status.nodes().stream().allMatch(NodeReport::answered)) {
      status = hurried.read();
    }

    assertThat(status).isEqualTo(Example.status("healthy"));
  }

  @Test
  void aDeadNodeComesBackByItself() throws Exception {
    alice.dies();
    assertThat(watch.read().nodes().getFirst().answered()).isFalse();

    alice.shows(Captures.DEBIAN_12, "healthy");

    assertThat(watch.read().nodes().getFirst().answered()).isTrue();
  }

  @Test
  void aNodeThatIsStillAnsweringIsSlow() throws Exception {
    alice.printsAndHangs(Integer.MAX_VALUE);

    ClusterStatus status = hurried.read();

    assertThat(status.report("alice").orElseThrow().gone()).isFalse();
    assertThat(text(status))
        .contains("alice is responding slowly")
        .doesNotContain("not responding");
  }

  @Test
  void aNodeThatBecomesSlowIsNotSuspectedOfFailing() throws Exception {
    PollMemory past = PollMemory.NONE.after(watch.read());
    alice.printsAndHangs(Integer.MAX_VALUE);
    ClusterStatus status = hurried.read();

    ClusterHealth health = ClusterHealth.of(status, past.after(status));

    assertThat(Texts.in(Locale.ENGLISH).format(health.headline().summary().what()))
        .endsWith("alice is responding slowly.");
  }

  @Test
  void theLastAnswerOfABusyNodeStandsForAMinuteWithItsTime() throws Exception {
    var now = new AtomicReference<>(Example.NOW);
    try (ClusterWatch timed = watch(Duration.ofSeconds(2), now::get)) {
      timed.read();
      timed.read();
      alice.printsAndHangs(Integer.MAX_VALUE);

      now.set(Example.NOW.plusSeconds(30));
      for (ClusterStatus status : List.of(timed.read(), timed.read())) {
        assertThat(status.taken()).isEqualTo(Example.NOW);
        assertThat(status.nodes()).isEqualTo(Example.status("healthy").nodes());
      }

      now.set(Example.NOW.plusSeconds(61));
      assertThat(text(timed.read())).contains("alice is responding slowly");
    }
  }

  @Test
  void twoSlowNodesAreNotReportedAsLockedOrOff() {
    List<NodeAnswer> answers =
        Stream.of("alice", "bob").map(NodeReport::slow).map(NodeAnswer::none).toList();

    ClusterHealth health =
        ClusterHealth.of(StatusAssembly.of(Example.SPEC, Example.NOW, answers, false));

    assertThat(health.headline().summary().what().key()).isEqualTo("cluster.slow");
  }

  @Test
  void aNodeThatDiesInTheMiddleOfItsAnswerIsNotSlow() throws Exception {
    alice.printsAndHangs(1);
    Instant deadline = Instant.now().plusSeconds(30);

    while (hurried.read().report("alice").orElseThrow().isSlow()) {
      assertThat(Instant.now()).isBefore(deadline);
    }

    assertThat(text(hurried.read())).contains("alice is not responding");
  }

  private static String text(ClusterStatus status) {
    return String.join(
        "\n", new StatusText(Texts.in(Locale.ENGLISH)::format, ZoneOffset.UTC).lines(status));
  }

  /// A consistently slow node must not be reported as unreachable.
  @Test
  void aSlowNodeIsGivenTwiceTheTimeThatItTookBefore() throws Exception {
    Duration slow = Duration.ofSeconds(3);
    alice.whenAsked(run -> {
      Thread.sleep(slow);
      return alice.answer(run, Captures.DEBIAN_12, "healthy");
    });
    assertThat(hurried.read().nodes().getFirst().answered())
        .as("longer than the patience")
        .isFalse();
    while (!hurried.read().nodes().getFirst().answered()) {
      // Poll until its first response arrives.
    }

    assertThat(hurried.read().nodes()).allMatch(NodeReport::answered);
  }

  @Test
  void whatANodeThatDiedSaidBeforeIsNotShownAsItsStateOfNow() throws Exception {
    assertThat(watch.read().nodes()).allMatch(node -> node.drbd().isPresent());
    alice.dies();

    NodeReport report = watch.read().report("alice").orElseThrow();

    assertThat(report.drbd()).isEmpty();
    assertThat(report.pacemaker()).isEqualTo(PacemakerService.UNKNOWN);
    assertThat(report.trouble()).isPresent();
  }

  @Test
  void asLongAsNothingIsNewTheNodesAreAskedByTurns() throws Exception {
    assertThat(watch.read()).isEqualTo(watch.read());
    assertThat(asked()).isEqualTo(4);

    for (int i = 0; i < 4; i++) {
      assertThat(watch.read()).isEqualTo(Example.status("healthy"));
      assertThat(asked()).isEqualTo(5 + i);
    }

    assertThat(alice.polls()).hasSameSizeAs(bob.polls());
  }

  @Test
  void whatIsNewOnOneNodeIsAskedOfBothAtOnce() throws Exception {
    comeToRest(watch);
    alice.shows(Captures.DEBIAN_12, "drbd-disconnected-standby-node");
    bob.shows(Captures.DEBIAN_12, "drbd-disconnected-standby-node");

    assertThat(watch.read()).isEqualTo(Example.status("drbd-disconnected-standby-node"));
  }

  @Test
  void whatIsShownOfTheNodeThatWasNotAskedIsAsOldAsItsAnswer() throws Exception {
    var now = new AtomicReference<>(Example.NOW);
    try (ClusterWatch timed = watch(Duration.ofSeconds(20), now::get)) {
      timed.read();
      now.set(Example.NOW.plusSeconds(1));
      assertThat(timed.read().taken()).isEqualTo(Example.NOW.plusSeconds(1));
      now.set(Example.NOW.plusSeconds(2));

      assertThat(timed.read().taken()).isEqualTo(Example.NOW.plusSeconds(1));
    }
  }

  @Test
  void aNodeThatFallsSilentAtItsTurnDoesNotHoldUpTheOther() throws Exception {
    comeToRest(hurried);
    var release = new CountDownLatch(1);
    alice.answersAfter(release);
    hurried.read();

    ClusterStatus status = hurried.read();

    assertThat(status.nodes()).extracting(NodeReport::answered).containsExactly(false, true);
    assertThat(status.virtualIpOn()).contains("alice");
    release.countDown();
  }

  @Test
  void aNodeThatDiesBetweenItsTurnsIsFoundAtTheNext() throws Exception {
    comeToRest(watch);
    bob.dies();
    watch.read();

    assertThat(watch.read().nodes()).extracting(NodeReport::answered).containsExactly(true, false);
  }

  private static void comeToRest(ClusterWatch watch) throws Exception {
    watch.read();
    watch.read();
  }

  private int asked() {
    return alice.polls().size() + bob.polls().size();
  }
}
