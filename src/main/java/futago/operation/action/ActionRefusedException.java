package futago.operation.action;

import futago.cluster.model.Finding;

/// Thrown during planning when the current cluster state does not allow an action.
final class ActionRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Finding why;
  private final boolean retryable;

  ActionRefusedException(String key, Object... arguments) {
    this(false, Finding.of(key, arguments));
  }

  ActionRefusedException(Finding why) {
    this(false, why);
  }

  private ActionRefusedException(boolean retryable, Finding why) {
    super(why.what().key());
    this.why = why;
    this.retryable = retryable;
  }

  /// Creates a refusal whose reason might be transient.
  ///
  /// @param retryable whether the cluster might resolve the reason automatically
  static ActionRefusedException of(Finding why, boolean retryable) {
    return new ActionRefusedException(retryable, why);
  }

  ActionPlan.Refused refused() {
    return new ActionPlan.Refused(why, retryable);
  }
}
