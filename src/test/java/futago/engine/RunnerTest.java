package futago.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.command.WaitFor;
import futago.remote.CommandResult;
import futago.remote.ScriptedNode;
import futago.text.Message;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests the runner's ordering, concurrency and waiting.
@Timeout(60)
class RunnerTest extends RunnerFixture {
  @Test
  void verifiesAfterTheSlowerNodeIsThrough() {
    var bobIsThrough = new CountDownLatch(1);
    var verifiedEarly = new AtomicInteger();
    bob.does("x", () -> bobIsThrough.countDown());
    ScriptedNode.Behaviour look =
        (_, _) -> {
          if (bobIsThrough.getCount() > 0) {
            verifiedEarly.incrementAndGet();
          }
          return ok();
        };
    alice.on("v", look);
    bob.on("v", look);

    new TestRun(TestStep.both("a.one", cmd("x")).verifiedBy(wait("v"))).run(alice, bob);

    assertThat(verifiedEarly).hasValue(0);
  }

  @Test
  void worksOnBothNodesAtOnce() {
    var together = new java.util.concurrent.CyclicBarrier(2);
    ScriptedNode.Behaviour meet =
        (_, _) -> {
          try {
            together.await(30, TimeUnit.SECONDS);
            return ok();
          } catch (java.util.concurrent.BrokenBarrierException
              | java.util.concurrent.TimeoutException e) {
            return new CommandResult(1, "", "alone");
          }
        };
    alice.on("x", meet);
    bob.on("x", meet);

    assertThat(new TestRun(TestStep.both("a.one", cmd("x"))).run(alice, bob))
        .isInstanceOf(RunOutcome.Done.class);
  }

  @Test
  void waitsUntilAConditionHolds() {
    var looks = new AtomicInteger();
    alice.on(
        "v",
        (_, _) ->
            looks.incrementAndGet() < 4
                ? new CommandResult(1, "sync'ed: 5" + looks + ".5%\nfinish: 0:01:06", "")
                : ok());
    var run = new TestRun(TestStep.both("a.one", wait("v")).on(Target.ACT));

    assertThat(run.run(alice, bob)).isInstanceOf(RunOutcome.Done.class);
    assertThat(looks).hasValue(4);
    assertThat(run.recorder.all(RunEvent.Progressed.class))
        .extracting(RunEvent.Progressed::percent)
        .containsExactly(51.5, 52.5, 53.5);
    assertThat(run.recorder.all(RunEvent.Progressed.class).getFirst().left())
        .contains(Duration.ofSeconds(66));
  }

  @Test
  void saysWhichStepsThereAre() {
    Plan plan = TestRun.plan(TestStep.both("a.one"), TestStep.both("b.two"));
    assertThatThrownBy(() -> RunOptions.defaults().from("nope").stepsOf(plan))
        .isInstanceOfSatisfying(
            NoSuchStepException.class,
            e ->
                assertThat(e.userMessage())
                    .isEqualTo(Message.of("engine.steps.unknown", "nope", "a, a.one, b, b.two")));
    assertThatThrownBy(() -> RunOptions.defaults().from("b").until("a").stepsOf(plan))
        .isInstanceOfSatisfying(
            NoSuchStepException.class,
            e -> assertThat(e.userMessage()).isEqualTo(Message.of("engine.steps.none", "b", "a")));
  }

  @Test
  void aPauseOfAnHourIsOverSoonWhereTimeGoesFast() {
    // Twenty polls are enough for the backoff to reach one hour.
    int[] looks = {0};
    bob.on("v", (_, _) -> ok());
    alice.on("v", (_, _) -> new CommandResult(++looks[0] < 20 ? 1 : 0, "", ""));
    var run =
        new TestRun(
            TestStep.both("a.one", cmd("x"))
                .verifiedBy(
                    new WaitFor(
                        Message.of("test.wait"),
                        cmd("v"),
                        Duration.ofDays(2),
                        Duration.ofHours(1))));
    run.options = RunOptions.defaults().atPace(3_600_000);

    assertThat(run.runner(alice, bob).run()).isInstanceOf(RunOutcome.Done.class);
    assertThat(looks[0]).isEqualTo(20);
  }

  @Test
  void waitingForANodeIsNotFutagosOwnTime() {
    int[] looks = {0};
    alice.on("v", (_, _) -> new CommandResult(++looks[0] < 3 ? 1 : 0, "", ""));
    bob.on("v", (_, _) -> ok());
    var run =
        new TestRun(
            TestStep.both("a.one", cmd("x"))
                .verifiedBy(
                    WaitFor.until(Message.of("test.wait"), cmd("v"), Duration.ofMinutes(1))));

    RunSummary summary = ((RunOutcome.Done) run.runner(alice, bob).run()).summary();

    assertThat(summary.remote()).isBetween(Duration.ofMillis(300), summary.duration());
  }

  @Test
  void timeDoesNotStandStill() {
    assertThatThrownBy(() -> RunOptions.defaults().atPace(0))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
