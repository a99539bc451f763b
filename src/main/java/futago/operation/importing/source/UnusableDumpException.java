package futago.operation.importing.source;

import futago.text.Message;

/// Thrown if a file is not a dump, or is damaged.
public final class UnusableDumpException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Message problem;

  UnusableDumpException(Message problem) {
    super(problem.key());
    this.problem = problem;
  }

  /// The cause and its remedy.
  public Message problem() {
    return problem;
  }
}
