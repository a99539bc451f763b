package futago.operation.drill;

import futago.cluster.model.Finding;

/// Thrown before a drill changes anything, if the client cannot reach the database or a node is
/// locked.
public final class DrillRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Finding why;
  private final boolean isStaleLock;

  DrillRefusedException(Finding why) {
    this(why, false);
  }

  DrillRefusedException(Finding why, boolean isStaleLock) {
    super(why.what().toString());
    this.why = why;
    this.isStaleLock = isStaleLock;
  }

  /// The reason and its remedy.
  public Finding why() {
    return why;
  }

  /// Whether the reason is a lock that [DrillOptions#breakLock] would break.
  public boolean isStaleLock() {
    return isStaleLock;
  }
}
