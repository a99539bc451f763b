package futago.operation.drill;

import futago.cluster.model.Finding;

/// Thrown before a drill changes anything, if the client cannot reach the database or a node is
/// locked.
public final class DrillRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Finding why;

  DrillRefusedException(Finding why) {
    super(why.what().toString());
    this.why = why;
  }

  /// The reason and its remedy.
  public Finding why() {
    return why;
  }
}
