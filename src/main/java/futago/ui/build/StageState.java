package futago.ui.build;

import futago.ui.theme.StageButton.State;
import java.util.List;

/// The state of a stage, aggregated from its steps.
///
/// @param kind the overall status
/// @param completed the number of completed or skipped steps
/// @param count the total number of steps
record StageState(State kind, int completed, int count) {
  /// The message key, shared with the equivalent step status.
  String titleKey() {
    StepStatus equivalent =
        switch (kind) {
          case WAITING -> StepStatus.WAITING;
          case ACTIVE -> StepStatus.RUNNING;
          case DONE -> StepStatus.DONE;
          case FAILED -> StepStatus.FAILED;
        };
    return equivalent.title();
  }

  static StageState of(List<StepStatus> steps) {
    int completed = (int) steps.stream().filter(StepStatus::isCompleted).count();
    return new StageState(kind(steps, completed), completed, steps.size());
  }

  private static State kind(List<StepStatus> steps, int completed) {
    if (steps.contains(StepStatus.FAILED) || steps.contains(StepStatus.REFUSED)) {
      return State.FAILED;
    }
    if (completed == steps.size()) {
      return State.DONE;
    }
    boolean begun =
        completed > 0
            || steps.contains(StepStatus.RUNNING)
            || steps.contains(StepStatus.CHECKING)
            || steps.contains(StepStatus.STOPPED);
    return begun ? State.ACTIVE : State.WAITING;
  }
}
