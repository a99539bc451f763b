package futago.spec;

import futago.text.Message;
import java.util.List;
import java.util.stream.Collectors;

/// Thrown if a spec is invalid. It holds all problems, at least one: first those of single fields,
/// then conflicts between fields.
public final class InvalidSpecException extends Exception {
  private final transient List<Problem> problems;

  InvalidSpecException(List<Problem> problems) {
    super(
        problems.stream()
            .map(problem -> problem.path() + ": " + problem.message().key())
            .collect(Collectors.joining("; ")));
    this.problems = List.copyOf(problems);
  }

  /// Returns the problems, each with its location.
  public List<Problem> problems() {
    return problems;
  }

  /// Returns one message per problem, which begins with its location.
  public List<Message> locatedProblems() {
    return problems().stream()
        .map(problem -> Message.of("spec.located", problem.location(), problem.message()))
        .toList();
  }
}
