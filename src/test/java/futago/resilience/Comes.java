package futago.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import futago.engine.Refusal;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.StepFailure;
import futago.text.Message;
import futago.text.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The expected outcome of a run under a fault, including its messages in both languages.
public sealed interface Comes {
  /// Asserts that the run had this outcome.
  ///
  /// @param outcome the actual outcome
  /// @param journal the run's journal events
  /// @return the message that reported the fault
  Message verify(RunOutcome outcome, List<RunEvent> journal);

  /// The run fails with exit status 1 and reports why.
  ///
  /// @param step a part of the step ID that is the same on both platforms
  /// @param node the failing node; empty for either node
  /// @param what the message key of the error
  /// @param remedy the message key of the remedy
  /// @param named text that the messages must contain
  record Fails(String step, Optional<String> node, String what, String remedy, String named)
      implements Comes {
    private boolean is(StepFailure failure) {
      return failure.step().value().contains(step)
          && node.map(failure.node()::equals).orElse(true)
          && failure.what().key().equals(what)
          && failure.remedy().key().equals(remedy);
    }

    @Override
    public Message verify(RunOutcome outcome, List<RunEvent> journal) {
      assertThat(outcome).isInstanceOf(RunOutcome.Failed.class);
      List<StepFailure> failures = ((RunOutcome.Failed) outcome).failures();
      Optional<StepFailure> failure = failures.stream().filter(this::is).findFirst();
      assertThat(failure).as(failures.toString()).isPresent();
      inBothLanguages(failure.get().what(), failure.get().node());
      inBothLanguages(failure.get().remedy(), failure.get().node());
      assertThat(said(failure.get().what()) + said(failure.get().remedy())).contains(named);
      return failure.get().what();
    }
  }

  /// The run is blocked by a conflict, with exit status 3.
  ///
  /// @param upFront whether this must happen before anything is changed
  /// @param found the message key of the conflict
  /// @param named text that the message must contain
  record Refused(boolean upFront, String found, String named) implements Comes {
    @Override
    public Message verify(RunOutcome outcome, List<RunEvent> journal) {
      assertThat(outcome).isInstanceOf(RunOutcome.Refused.class);
      if (upFront) {
        assertThat(outcome.summary().changes()).isZero();
        assertThat(journal).noneMatch(RunEvent.ActionStarted.class::isInstance);
      }
      List<Refusal> refusals = ((RunOutcome.Refused) outcome).refusals();
      Message told =
          refusals.stream()
              .map(refusal -> refusal.conflict().found())
              .filter(message -> message.key().equals(found))
              .findFirst()
              .orElseThrow(() -> new AssertionError(refusals));
      inBothLanguages(told, named);
      return told;
    }
  }

  /// The run reports a delay and then succeeds.
  ///
  /// @param why the message key of the reason
  /// @param named text that the message must contain
  record Delayed(String why, String named) implements Comes {
    @Override
    public Message verify(RunOutcome outcome, List<RunEvent> journal) {
      assertThat(outcome).isInstanceOf(RunOutcome.Done.class);
      Message told =
          journal.stream()
              .filter(RunEvent.Delayed.class::isInstance)
              .map(event -> ((RunEvent.Delayed) event).why())
              .filter(message -> message.key().equals(why))
              .findFirst()
              .orElseThrow(() -> new AssertionError(journal));
      inBothLanguages(told, named);
      return told;
    }
  }

  private static void inBothLanguages(Message message, String named) {
    String english = said(message);
    String japanese = Texts.in(Locale.JAPANESE).format(message);
    assertThat(english).contains(named).doesNotContain("{").isNotEqualTo(japanese);
    assertThat(japanese).contains(named).doesNotContain("{");
  }

  /// Formats a message in English.
  static String said(Message message) {
    return Texts.in(Locale.ENGLISH).format(message);
  }
}
