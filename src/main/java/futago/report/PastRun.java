package futago.report;

import futago.engine.RunOutcome;
import futago.engine.StepFailure;
import futago.engine.StepId;
import futago.engine.StepOutcome;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A run, reconstructed from its journal.
///
/// @param journal the journal's file name
/// @param operation the name of the operation, such as `switchover`
/// @param start the start time
/// @param last the time of the last event
/// @param planned the planned steps
/// @param outcome the outcome; empty if the run was aborted
/// @param steps the finished steps, in order
/// @param commands all executed actions, in order
/// @param failures the step failures
/// @param proof the notices in which an import has reported its comparison
record PastRun(
    String journal,
    String operation,
    Instant start,
    Instant last,
    List<StepId> planned,
    Optional<RunOutcome> outcome,
    List<PastStep> steps,
    List<PastCommand> commands,
    List<StepFailure> failures,
    List<Message> proof) {
  PastRun {
    planned = List.copyOf(planned);
    steps = List.copyOf(steps);
    commands = List.copyOf(commands);
    failures = List.copyOf(failures);
    proof = List.copyOf(proof);
  }

  Duration duration() {
    return Duration.between(start, last);
  }

  /// Whether the run executed the verify stage and succeeded.
  boolean hasVerified() {
    return steps.stream().anyMatch(step -> isVerify(step) && step.outcome() == StepOutcome.APPLIED)
        && outcome.filter(RunOutcome.Done.class::isInstance).isPresent();
  }

  /// Whether a step belongs to the verify stage.
  static boolean isVerify(PastStep step) {
    return step.id().stage().equals(PastRuns.VERIFY);
  }

  /// Counts the steps with the given outcome.
  long count(StepOutcome wanted) {
    return steps.stream().filter(step -> step.outcome() == wanted).count();
  }
}
