package futago.operation;

import futago.text.Message;
import java.util.List;

/// Thrown if an operation cannot be planned for this input or these hosts, in any state of the
/// cluster.
public class PlanningException extends Exception {
  private static final long serialVersionUID = 1L;

  private final Kind kind;
  private final transient List<Message> problems;

  /// The cause, which determines the exit status.
  public enum Kind {
    INVALID_INPUT,
    UNSUPPORTED_HOST,
    /// A later Futago has configured the hosts.
    NEWER_CLUSTER,
    /// A host gave no valid answer to a probe.
    UNANSWERED
  }

  /// @param problems all problems, each with its remedy
  public PlanningException(Kind kind, List<Message> problems) {
    super(problems.toString());
    this.kind = kind;
    this.problems = List.copyOf(problems);
  }

  /// Reports one invalid or missing input.
  public static PlanningException invalidInput(Message problem) {
    return new PlanningException(Kind.INVALID_INPUT, List.of(problem));
  }

  public final Kind kind() {
    return kind;
  }

  /// Returns all problems, each with its remedy.
  public final List<Message> problems() {
    return problems;
  }
}
