package futago.ui.build;

import java.util.List;
import java.util.Locale;

/// The state of a stage, aggregated from its steps.
///
/// @param kind the overall status
/// @param completed the number of completed or skipped steps
/// @param count the total number of steps
record StageState(Kind kind, int completed, int count) {
  enum Kind {
    WAITING(StepStatus.WAITING),
    ACTIVE(StepStatus.RUNNING),
    DONE(StepStatus.DONE),
    FAILED(StepStatus.FAILED);

    private final StepStatus alike;

    Kind(StepStatus equivalent) {
      this.alike = equivalent;
    }

    /// The message key, shared with the equivalent step status.
    String title() {
      return alike.title();
    }

    String style() {
      return "stage-" + name().toLowerCase(Locale.ROOT);
    }
  }

  static StageState of(List<StepStatus> steps) {
    int completed = (int) steps.stream().filter(StepStatus::isCompleted).count();
    return new StageState(kind(steps, completed), completed, steps.size());
  }

  private static Kind kind(List<StepStatus> steps, int completed) {
    if (steps.contains(StepStatus.FAILED) || steps.contains(StepStatus.REFUSED)) {
      return Kind.FAILED;
    }
    if (completed == steps.size()) {
      return Kind.DONE;
    }
    boolean begun =
        completed > 0
            || steps.contains(StepStatus.RUNNING)
            || steps.contains(StepStatus.CHECKING)
            || steps.contains(StepStatus.STOPPED);
    return begun ? Kind.ACTIVE : Kind.WAITING;
  }
}
