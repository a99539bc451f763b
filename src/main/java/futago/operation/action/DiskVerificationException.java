package futago.operation.action;

import futago.cluster.model.Finding;

/// Thrown if the disks cannot be compared or repaired.
public final class DiskVerificationException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Finding why;

  public DiskVerificationException(Finding why) {
    super(why.what().toString());
    this.why = why;
  }

  /// The failure and its remedy.
  public Finding why() {
    return why;
  }
}
