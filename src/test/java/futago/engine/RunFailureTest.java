package futago.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import futago.cluster.reading.CapturedNode;
import futago.command.WaitFor;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.text.Message;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.ResourceBundle;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how a run handles and diagnoses failures.
class RunFailureTest extends RunnerFixture {
  private static final StepId STEP = StepId.of("drbd.create-md");
  private static final List<String> BY_STATUS = List.of("command-missing", "wait", "other");

  private final Diagnosis diagnosis = new Diagnosis(_ -> false);

  @Test
  void aFailureOnOneNodeLetsTheOtherEndItsCommandAndNoMore() {
    var bobRuns = new CountDownLatch(1);
    var aliceFailed = new CountDownLatch(1);
    alice.on(
        "x",
        (_, _) -> {
          await(bobRuns);
          return new CommandResult(3, "some output", "first\ncp: No space left on device");
        });
    bob.on(
        "x",
        (_, _) -> {
          bobRuns.countDown();
          await(aliceFailed);
          return ok();
        });
    var run =
        new TestRun(
            TestStep.both("a.one", cmd("x"), cmd("y")).verifiedBy(wait("v")),
            TestStep.both("b.two", cmd("z")));
    EventListener both =
        event -> {
          run.recorder.onEvent(event);
          if (event instanceof RunEvent.Failed) {
            aliceFailed.countDown();
          }
        };

    RunOutcome outcome = runner(run, both).run();

    StepFailure failure = ((RunOutcome.Failed) outcome).failures().getFirst();
    assertThat(failure)
        .returns("alice", StepFailure::node)
        .returns(StepId.of("a.one"), StepFailure::step)
        .returns("first\ncp: No space left on device", StepFailure::error)
        .returns("some output", StepFailure::output);
    assertThat(failure.status()).contains(3);
    assertThat(failure.what()).isEqualTo(Message.of("engine.failure.command", "alice", "x", 3));
    assertThat(failure.remedy())
        .isEqualTo(Message.of("diagnosis.disk-full", "alice", "cp: No space left on device"));
    assertThat(alice.commands()).containsExactly("x");
    assertThat(bob.commands()).containsExactly("x");
    assertThat(run.recorder.all(RunEvent.ActionFinished.class))
        .extracting(event -> event.node() + " " + event.status())
        .containsExactlyInAnyOrder("alice 3", "bob 0");
    assertThat(run.recorder.all(RunEvent.Verified.class)).isEmpty();
    assertThat(run.recorder.outcomes()).containsExactly("a.one FAILED");
    assertThat(outcome.summary()).returns(1, RunSummary::failed);
  }

  @Test
  void reportsANodeThatCannotBeReached() {
    RemoteException gone = CapturedNode.unreachable("bob");
    bob.whenAsked((_, _) -> {
      throw gone;
    });
    var run = new TestRun(TestStep.both("a.one", cmd("x")));

    RunOutcome outcome = run.run(alice, bob);

    assertThat(((RunOutcome.Failed) outcome).failures())
        .singleElement()
        .returns("bob", StepFailure::node)
        .returns(gone.userMessage(), StepFailure::what)
        .returns(gone.remedy(), StepFailure::remedy);
    assertThat(alice.commands()).isEmpty();
  }

  @Test
  void givesUpWaitingAtTheDeadlineAndSaysWhatWasSeenLast() {
    alice.on("v", (_, _) -> new CommandResult(1, "Connecting\nmore", ""));
    var run = new TestRun(TestStep.both("a.one", cmd("x")).on(Target.ACT).verifiedBy(wait("v")));
    run.clock = new TestRun.TickingClock();
    run.options = run.options.atPace(1000);

    StepFailure failure = ((RunOutcome.Failed) run.run(alice, bob)).failures().getFirst();

    assertThat(failure.what())
        .isEqualTo(
            Message.of(
                "engine.failure.wait", "alice", Message.of("test.wait"), 60, "Connecting …"));
    assertThat(failure.output()).isEqualTo("Connecting\nmore");
    assertThat(failure.remedy()).isEqualTo(Message.of("diagnosis.wait", "alice"));
  }

  /// The counters and the estimate in `/proc/drbd` keep changing without any progress.
  @ParameterizedTest
  @ValueSource(strings = {"cs:WFConnection dw:%d", "sync'ed: 12.5%%\nfinish: %d:00:00 stalled"})
  void aStalledWaitFailsLongBeforeItsTimeout(String status) {
    int[] polls = {0};
    alice.on("sync", (_, _) -> new CommandResult(1, status.formatted(++polls[0]), ""));

    var outcome = (RunOutcome.Failed) waitForSync();

    assertThat(outcome.failures())
        .singleElement()
        .returns(
            Message.of("engine.failure.stall", "alice", Message.of("test.wait"), 60),
            StepFailure::what)
        .returns(status.formatted(polls[0]), StepFailure::output);
    assertThat(polls[0]).isLessThan(60);
  }

  @Test
  void slowProgressIsNotAStall() {
    int[] polls = {0};
    alice.on(
        "sync",
        (_, _) ->
            new CommandResult(
                ++polls[0] < 100 ? 1 : 0, "sync'ed: %d.0%%".formatted(polls[0] / 5), ""));

    assertThat(waitForSync()).isInstanceOf(RunOutcome.Done.class);
  }

  /// The clock advances by several seconds per poll.
  private RunOutcome waitForSync() {
    WaitFor sync =
        WaitFor.until(Message.of("test.wait"), cmd("sync"), Duration.ofHours(12))
            .withStallLimit(Duration.ofMinutes(1));
    var run = new TestRun(TestStep.both("a.one", cmd("x")).on(Target.ACT).verifiedBy(sync));
    run.clock = new TestRun.TickingClock();
    run.options = run.options.atPace(1000);
    return run.run(alice, bob);
  }

  @Test
  void aStepsOwnRemedyComesBeforeTheGeneralOne() {
    alice.on("x", (_, _) -> new CommandResult(1, "", "strange"));
    var run = new TestRun(TestStep.both("a.one", cmd("x")));
    run.options = run.options.withTexts("step.a.one.cure"::equals);

    StepFailure failure = ((RunOutcome.Failed) run.run(alice, bob)).failures().getFirst();

    assertThat(failure.remedy()).isEqualTo(Message.of("step.a.one.cure", "alice"));
  }

  @Test
  void anErrorInAStepComesToLightWhenBothNodesHaveEnded() {
    var bobEnded = new CountDownLatch(1);
    bob.does("own-command", () -> bobEnded.countDown());
    Step broken =
        TestStep.both("a.one")
            .judgedByFiles()
            .doing(_ -> List.of(futago.command.WriteFile.text("/x", "y"), cmd("own-command")));
    alice.on(
        "own-command",
        (_, _) -> {
          throw new UnsupportedOperationException("a bug");
        });

    assertThatThrownBy(() -> new TestRun(broken).run(alice, bob)).hasRootCauseMessage("a bug");
    assertThat(bobEnded.getCount()).isZero();
  }

  /// Uses error messages exactly as the real programs print them.
  @ParameterizedTest
  @CsvFileSource(resources = "/engine/diagnoses.csv", delimiter = '|', quoteCharacter = '~')
  void readsWhatProgramsPrint(String name, String line) {
    Message expected = Message.of("diagnosis." + name, "alice", line);
    assertThat(diagnosis.remedy(STEP, "alice", 1, "before\n" + line + "\nafter", ""))
        .isEqualTo(expected);
    assertThat(diagnosis.remedy(STEP, "alice", 1, "", line)).isEqualTo(expected);
    assertThat(diagnosis.remedyForTimeout(STEP, "alice", line)).isEqualTo(expected);
  }

  @Test
  void theRootComesBeforeWhatFollowsFromIt() {
    String error = "Temporary failure resolving 'example.org'\nE: Unable to fetch some archives";
    assertThat(diagnosis.remedy(STEP, "alice", 100, error, "").key())
        .isEqualTo("diagnosis.name-resolution");
  }

  @Test
  void theStatusTellsAMissingCommand() {
    assertThat(diagnosis.remedy(STEP, "alice", 127, "strange", ""))
        .isEqualTo(Message.of("diagnosis.command-missing", "alice", "strange"));
  }

  @Test
  void anUnknownFailureGetsGeneralAdvice() {
    assertThat(diagnosis.remedy(STEP, "alice", 1, "strange", "stranger"))
        .isEqualTo(Message.of("diagnosis.other", "alice"));
    var own = new Diagnosis("step.drbd.create-md.cure"::equals);
    assertThat(own.remedy(STEP, "alice", 1, "strange", ""))
        .isEqualTo(Message.of("step.drbd.create-md.cure", "alice"));
  }

  @Test
  void everyEntryHasItsTextAndNoTextIsLeftOver() {
    var names = new HashSet<>(Diagnosis.names());
    names.addAll(BY_STATUS);
    for (String bundle : List.of("text/diagnosis", "text/diagnosis_ja")) {
      assertThat(
              ResourceBundle.getBundle(bundle).keySet().stream()
                  .filter(key -> !key.endsWith(".window")))
          .as(bundle)
          .containsExactlyInAnyOrderElementsOf(
              names.stream().map(name -> "diagnosis." + name).toList());
    }
  }
}
