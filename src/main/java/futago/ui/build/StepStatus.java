package futago.ui.build;

import java.util.Locale;

/// The status of a step in the GUI.
public enum StepStatus {
  /// The step has not started.
  WAITING("ui.status.waiting"),
  /// The nodes are being checked for whether the step is needed.
  CHECKING("ui.status.checking"),
  /// The step was already satisfied, so nothing ran.
  ALREADY_DONE("ui.status.already-done"),
  RUNNING("ui.status.running"),
  DONE("ui.status.done"),
  FAILED("ui.status.failed"),
  /// The step is blocked by a conflict with something that Futago did not create.
  REFUSED("ui.status.refused"),
  /// The user stopped the step before it finished.
  STOPPED("ui.status.stopped"),
  /// The user skipped the step.
  SKIPPED("ui.status.skipped");

  private final String title;

  StepStatus(String title) {
    this.title = title;
  }

  /// The message key of the status.
  public String title() {
    return title;
  }

  /// Whether a run can continue past the step.
  public boolean isCompleted() {
    return switch (this) {
      case ALREADY_DONE, DONE, SKIPPED -> true;
      case WAITING, CHECKING, RUNNING, FAILED, REFUSED, STOPPED -> false;
    };
  }

  public String style() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
