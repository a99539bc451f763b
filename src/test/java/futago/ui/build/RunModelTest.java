package futago.ui.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.Confirmations;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.text.Message;
import futago.ui.HeldWindow;
import futago.ui.ScriptedRuns;
import futago.ui.UiFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Tests how run events become the displayed step states, without a window.
class RunModelTest {
  private static final StepId DISK = StepId.of("drbd.disk");

  private final Plan plan = UiFixture.plan();
  private final ScriptedRuns runs = new ScriptedRuns(plan);
  private final RunModel model = new RunModel(plan);
  private final HeldWindow window = new HeldWindow();
  private final RunControl control = new RunControl(model, runs, window, _ -> false, Set.of());

  private void run(StepId first, Optional<StepId> last) {
    control.run(first, last);
    untilIdle();
  }

  private void untilIdle() {
    window.until(() -> !control.isBusy());
  }

  private StepStatus status(StepId step) {
    return model.status(step).get();
  }

  @Test
  void aLookFindsWhereToGoOn() {
    runs.doneBefore("drbd.disk");
    control.dryRun();
    untilIdle();

    assertThat(model.next()).contains(DISK);
    assertThat(model.completedCount().get()).isEqualTo(model.steps().indexOf(DISK));
    assertThat(status(StepId.of("install.lists"))).isEqualTo(StepStatus.ALREADY_DONE);
    assertThat(status(DISK)).isEqualTo(StepStatus.WAITING);
    assertThat(model.panes()).allMatch(pane -> pane.lines().end() == 0);
  }

  @Test
  void oneStepIsRunAndNoOther() {
    StepId first = model.steps().getFirst();
    run(first, Optional.of(first));

    assertThat(status(first)).isEqualTo(StepStatus.DONE);
    assertThat(model.completedCount().get()).isEqualTo(1);
    assertThat(model.outcome().get()).get().isInstanceOf(RunOutcome.Done.class);
  }

  @Test
  void aFailureStopsThereAndItsRetryGoesOnAsFarAsTheRunWasToGo() {
    StepId failing = StepId.of("install.pacemaker");
    StepId last = StepId.of("install.system");
    runs.failing(failing.value());
    run(model.steps().getFirst(), Optional.of(last));
    assertThat(status(failing)).isEqualTo(StepStatus.FAILED);
    assertThat(model.next()).contains(failing);

    control.retry();
    untilIdle();

    assertThat(status(failing)).isEqualTo(StepStatus.DONE);
    assertThat(status(last)).isEqualTo(StepStatus.DONE);
    assertThat(status(StepId.of("ossettings.host-name"))).isEqualTo(StepStatus.WAITING);
  }

  @Test
  void aConflictIsPassedOnlyByItsWord() {
    runs.doneBefore("drbd.disk")
        .conflict("drbd.disk", "alice", "alice:/dev/sdb1", Message.of("ui.ok"));
    run(DISK, Optional.of(DISK));
    for (String word : List.of("bob:/dev/sdb1", "alice:/dev/sdb1")) {
      assertThat(status(DISK)).isEqualTo(StepStatus.REFUSED);
      control.retryErasing(Set.of(word));
      untilIdle();
    }
    assertThat(status(DISK)).isEqualTo(StepStatus.DONE);
  }

  @Test
  void aTokenCoversOnlyTheConflictThatWasShown() {
    var shown = new StepState.Conflict(Message.of("ui.ok"), "alice:/dev/sdb1");
    runs.doneBefore("drbd.disk").conflict("drbd.disk", "alice", shown.subject(), shown.found());
    run(DISK, Optional.of(DISK));
    var seen = new ArrayList<RunOptions>();
    Runs recording =
        (options, _, _, _) -> {
          seen.add(options);
          return () -> {};
        };

    new RunControl(model, recording, Runnable::run, _ -> false, Set.of())
        .retryErasing(Set.of(shown.subject(), "bob:/dev/sdb1"));

    assertThat(seen.getFirst().confirmations()).isEqualTo(Confirmations.ofShown(List.of(shown)));
  }

  @Test
  void aStopEndsTheRunAndTellsWhereItGoesOn() {
    runs.haltingAt("install.rehearsal");
    control.run(model.steps().getFirst(), Optional.empty());
    window.until(() -> model.panes().getFirst().activity().get().percent().isPresent());
    control.stop();
    assertThat(model.phase().get()).isEqualTo(RunModel.Phase.STOPPING);
    untilIdle();

    assertThat(model.outcome().get()).get().isInstanceOf(RunOutcome.Cancelled.class);
    assertThat(status(model.steps().getFirst())).isEqualTo(StepStatus.STOPPED);
    assertThat(model.next()).contains(model.steps().getFirst());
  }

  @Test
  void aStepThatIsSkippedIsBehindUsAndLeftOut() {
    StepId clock = StepId.of("ossettings.clock");
    runs.doneBefore("ossettings.clock").failing("ossettings.clock");
    control.dryRun();
    untilIdle();
    run(clock, Optional.empty());
    model.skip(clock);
    assertThat(model.next()).contains(StepId.of("ossettings.link"));

    control.retry();
    untilIdle();

    assertThat(status(clock)).isEqualTo(StepStatus.SKIPPED);
    assertThat(model.next()).isEmpty();
  }

  /// Uses a run that ends immediately.
  @Test
  void itsOptionsCarryWhatTheUserAllowedAndWhatIsWrongWithTheProgramItselfIsTold() {
    var seen = new ArrayList<RunOptions>();
    var other =
        new RunControl(
            model,
            (options, _, _, ended) -> {
              seen.add(options);
              ended.accept(Optional.of(Message.of("ui.ok")));
              return () -> {};
            },
            Runnable::run,
            _ -> false,
            Set.of());
    model.skip(StepId.of("ossettings.clock"));

    other.retryErasing(Set.of("bob:/dev/sdb1"));

    assertThat(seen.getFirst().erase()).as("no conflict was shown").isEmpty();
    assertThat(seen.getFirst().skip()).containsExactly(StepId.of("ossettings.clock"));
    assertThat(seen.getFirst().from()).contains("install.rehearsal");
    assertThat(other.isBusy()).isFalse();
    assertThat(other.error().get()).contains(Message.of("ui.ok"));
  }

  /// A run's outcome is displayed before its journal is closed. A click on *retry* in between must
  /// not be lost.
  @Test
  void aRetryThatComesBeforeTheLastRunIsClosedBeginsAfterIt() {
    var begun = new ArrayList<Consumer<Optional<Message>>>();
    var other =
        new RunControl(
            model,
            (_, _, _, ended) -> {
              begun.add(ended);
              return () -> {};
            },
            Runnable::run,
            _ -> false,
            Set.of());
    other.run(model.steps().getFirst(), Optional.empty());
    other.retry();
    other.retry();
    assertThat(begun).hasSize(1);

    begun.getFirst().accept(Optional.empty());
    assertThat(begun).hasSize(2);
    assertThat(other.isBusy()).isTrue();

    begun.getLast().accept(Optional.empty());
    assertThat(begun).as("once").hasSize(2);
    assertThat(other.isBusy()).isFalse();
  }
}
