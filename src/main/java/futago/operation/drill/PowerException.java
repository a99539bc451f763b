package futago.operation.drill;

import futago.cluster.model.Finding;

/// Thrown when a node cannot be powered off or on.
public final class PowerException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Finding why;

  public PowerException(Finding why, Throwable cause) {
    super(why.what().toString(), cause);
    this.why = why;
  }

  /// The failure and its remedy.
  public Finding why() {
    return why;
  }
}
