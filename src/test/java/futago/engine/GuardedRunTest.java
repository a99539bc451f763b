package futago.engine;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Action;
import futago.command.Reboot;
import futago.command.Run;
import futago.remote.CommandResult;
import futago.remote.OutputListener;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.NodeSpec;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests what operations need from the engine: named nodes, guards, reboots and cleanup steps.
@Timeout(60)
class GuardedRunTest extends RunnerFixture {
  private static final NodeSpec BOB = TestRun.plan().spec().secondNode();
  private static final Message WHAT = Message.of("test.what");
  private static final Message REMEDY = Message.of("test.cure");

  private record TestGuard(Duration timeout, Supplier<Optional<Guard.Obstacle>> verdict)
      implements Guard {
    @Override
    public Optional<Guard.Obstacle> evaluate() {
      return verdict.get();
    }
  }

  private static Optional<Guard.Obstacle> obstacle(boolean retryable) {
    return Optional.of(new Guard.Obstacle(WHAT, REMEDY, retryable));
  }

  private static StepBuilder onBob(String id, Action... actions) {
    return StepBuilder.of(id, BOB).always().runs(actions);
  }

  /// Creates a run in which the pauses between polls take no time.
  private static TestRun fastRun(Step... steps) {
    var run = new TestRun(steps);
    run.options = run.options.atPace(10_000);
    run.clock = new TestRun.TickingClock();
    return run;
  }

  private static StepFailure failureOf(RunOutcome outcome) {
    assertThat(outcome).isInstanceOf(RunOutcome.Failed.class);
    return ((RunOutcome.Failed) outcome).failures().getFirst();
  }

  @Test
  void aNamedStepRunsOnItsNodeAndSharesItsTexts() {
    var step = onBob("test.one", cmd("work"));
    new TestRun(step).run(alice, bob);
    assertThat(alice.commands()).isEmpty();
    assertThat(bob.commands()).containsExactly("work");
    assertThat(step.id().title()).isEqualTo(Message.of("step.test.one.title", "bob"));
  }

  @Test
  void aGuardSeesTheEffectOfEarlierSteps() {
    var guard =
        new TestGuard(
            Duration.ZERO,
            () -> bob.commands().contains("first") ? Optional.empty() : obstacle(false));
    var run =
        new TestRun(
            onBob("test.one", cmd("first")), onBob("test.two", cmd("second")).guardedBy(guard));
    assertThat(run.runner(alice, bob).dryRun()).isInstanceOf(RunOutcome.Done.class);
    assertThat(run.run(alice, bob)).isInstanceOf(RunOutcome.Done.class);
    assertThat(bob.commands()).containsExactly("first", "second");
  }

  @Test
  void anObstacleStopsTheRunBeforeTheStep() {
    var guard = new TestGuard(Duration.ofDays(1), () -> obstacle(false));
    StepFailure failure =
        failureOf(new TestRun(onBob("test.one", cmd("work")).guardedBy(guard)).run(alice, bob));
    assertThat(List.of(failure.what(), failure.remedy())).containsExactly(WHAT, REMEDY);
    assertThat(bob.commands()).isEmpty();
  }

  @Test
  void aRetryableObstacleIsWaitedOutAndReportedOnce() {
    var polls = new AtomicInteger();
    var guard =
        new TestGuard(
            Duration.ofHours(1),
            () -> polls.incrementAndGet() < 4 ? obstacle(true) : Optional.empty());
    var run = fastRun(onBob("test.one", cmd("work")).guardedBy(guard));
    assertThat(run.run(alice, bob)).isInstanceOf(RunOutcome.Done.class);
    assertThat(run.recorder.all(RunEvent.Delayed.class)).hasSize(1);
  }

  @Test
  void aRetryableObstacleFailsAtTheTimeout() {
    var guard = new TestGuard(Duration.ofSeconds(10), () -> obstacle(true));
    assertThat(failureOf(fastRun(onBob("test.one").guardedBy(guard)).run(alice, bob)).what())
        .isEqualTo(WHAT);
  }

  @Test
  void aSatisfiedStepIgnoresItsGuard() {
    var step =
        StepBuilder.of("test.one")
            .orDone()
            .guardedBy(new TestGuard(Duration.ZERO, () -> obstacle(false)));
    assertThat(new TestRun(step).run(alice, bob)).isInstanceOf(RunOutcome.Done.class);
  }

  @Test
  void aRebootWaitsForANewBootIdAndTakesTheLockAgain() {
    var ids = new ArrayDeque<>(List.of("old", "old", "", "new"));
    bob.on(
        "boot_id",
        (_, _) -> {
          String id = ids.remove();
          if (id.isEmpty()) {
            throw RemoteException.of("bob", RemoteException.Kind.UNREACHABLE, null, "test.down");
          }
          return new CommandResult(0, id, "");
        });
    bob.on(
        "reboot",
        (_, _) -> {
          throw RemoteException.of("bob", RemoteException.Kind.CONNECTION_LOST, null, "test.down");
        });
    var lockedAfter = new ArrayList<Integer>();
    RemoteNode watched =
        intercepting(run -> {
          if (script(run).contains("echo taken")) {
            lockedAfter.add(bob.commands().size());
          }
          return Optional.empty();
        });
    var run = fastRun(onBob("test.one", new Reboot(Duration.ofHours(1)), cmd("after")));
    assertThat(run.run(alice, watched)).isInstanceOf(RunOutcome.Done.class);
    assertThat(bob.commands()).hasSize(6).endsWith("after");
    assertThat(lockedAfter).containsExactly(0, 5);
  }

  @Test
  void aNodeThatKeepsItsBootIdFailsTheReboot() {
    bob.on("boot_id", (_, _) -> new CommandResult(0, "same", ""));
    var run = fastRun(onBob("test.one", new Reboot(Duration.ofSeconds(10)), cmd("after")));
    assertThat(failureOf(run.run(alice, bob)).what().key()).isEqualTo("engine.reboot.still-up");
    assertThat(bob.commands()).doesNotContain("after");
  }

  @Test
  void aLostLockStopsTheRunWithAReasonAndWithoutCleanup() {
    RemoteNode restarted =
        intercepting(run ->
            Optional.of(new CommandResult(1, "", "")).filter(_ -> script(run).contains("touch")));
    var forever = new TestGuard(Duration.ofDays(10_000), () -> obstacle(true));
    var run =
        fastRun(
            onBob("test.one").guardedBy(forever),
            onBob("test.undo", cmd("undo")).onlyAfterFailure());
    assertThat(run.run(alice, restarted)).isInstanceOf(RunOutcome.Cancelled.class);
    assertThat(run.recorder.all(RunEvent.Noticed.class))
        .extracting(RunEvent.Noticed::what)
        .containsExactly(Message.of("engine.lock-lost", "bob"));
    assertThat(bob.commands()).isEmpty();
  }

  private static String script(Run run) {
    return run.isScript() ? run.argv().get(2) : "";
  }

  /// Returns bob with a function that sees every command first, including those for the lock.
  private RemoteNode intercepting(Function<Run, Optional<CommandResult>> first) {
    return new RemoteNode() {
      @Override
      public String name() {
        return "bob";
      }

      @Override
      public CommandResult run(Run run, OutputListener output)
          throws RemoteException, InterruptedException {
        Optional<CommandResult> result = first.apply(run);
        return result.isPresent() ? result.get() : bob.run(run, output);
      }

      @Override
      public void close() {}
    };
  }

  @Test
  void cleanupStepsDoNotRunAfterSuccess() {
    new TestRun(onBob("test.one", cmd("work")), onBob("test.undo", cmd("undo")).onlyAfterFailure())
        .run(alice, bob);
    assertThat(bob.commands()).containsExactly("work");
  }

  @Test
  void everyCleanupStepRunsAfterAFailureWhichRemainsTheOutcome() {
    bob.on("work", 1, "broken").on("undo", 1, "also broken");
    var run =
        new TestRun(
            onBob("test.one", cmd("work")),
            onBob("test.two", cmd("never")),
            onBob("test.undo", cmd("undo")).onlyAfterFailure(),
            onBob("test.tidy", cmd("tidy")).onlyAfterFailure());
    assertThat(failureOf(run.run(alice, bob)).error()).isEqualTo("broken");
    assertThat(bob.commands()).containsExactly("work", "undo", "tidy");
  }

  @Test
  void cleanupStepsRunAfterAnAbort() {
    var run =
        new TestRun(
            onBob("test.one", cmd("work"), cmd("never")),
            onBob("test.undo", cmd("undo")).onlyAfterFailure());
    Runner runner = run.runner(alice, bob);
    bob.does(
        "work",
        () -> {
          runner.cancel();
          runner.cancel();
        });
    assertThat(runner.run()).isInstanceOf(RunOutcome.Cancelled.class);
    assertThat(bob.commands()).containsExactly("work", "undo");
  }
}
