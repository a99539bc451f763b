package futago.operation;

import futago.cluster.model.Finding;
import futago.engine.Plan;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What an {@link Operation} would do in the current state of the cluster.
public sealed interface Proposal {
  /// The operation is unsafe or not applicable now.
  ///
  /// @param why the reason and its remedy
  /// @param retryable whether the reason might clear without intervention, for example while a node
  ///   rejoins
  record Refused(Finding why, boolean retryable) implements Proposal {}

  /// The operation is refused, but the user can override the refusal.
  ///
  /// @param why the reason and its remedy
  /// @param anyway what runs after the override; it has a typed confirmation
  record Overridable(Finding why, Ready anyway) implements Proposal {}

  /// The cluster is already in the requested state.
  record NothingToDo(Message message) implements Proposal {}

  /// The operation can run.
  ///
  /// @param plan the steps
  /// @param announcement what will happen, including any downtime; shown before the confirmation
  /// @param confirmation what the user must type; empty if "yes" is enough
  /// @param tokens the subjects of the step conflicts that the confirmation covers
  /// @param conclusion what to tell the user after a successful run
  /// @param advice how to continue or go back after a run that failed or was canceled
  record Ready(
      Plan plan,
      List<Message> announcement,
      Optional<TypedConfirmation> confirmation,
      Set<String> tokens,
      Conclusion conclusion,
      List<Message> advice)
      implements Proposal {
    public Ready {
      announcement = List.copyOf(announcement);
      tokens = Set.copyOf(tokens);
      advice = List.copyOf(advice);
    }

    /// Returns a copy that runs only after the user has typed the given text.
    ///
    /// @param question says what will be lost, and asks for the text
    public Ready confirmedByTyping(String expected, Message question) {
      return new Ready(
          plan,
          announcement,
          Optional.of(new TypedConfirmation(expected, question)),
          tokens,
          conclusion,
          advice);
    }

    /// Returns a copy whose steps may overwrite the conflicts with these subjects.
    public Ready overwriting(Set<String> subjects) {
      return new Ready(plan, announcement, confirmation, subjects, conclusion, advice);
    }

    /// Returns a copy with this conclusion.
    public Ready concluding(Conclusion other) {
      return new Ready(plan, announcement, confirmation, tokens, other, advice);
    }

    /// Returns a copy with this advice.
    public Ready advising(List<Message> lines) {
      return new Ready(plan, announcement, confirmation, tokens, conclusion, lines);
    }
  }

  /// A text that the user must type, because "yes" is too easy to answer.
  record TypedConfirmation(String expected, Message question) {
    /// Whether the user's input confirms the operation.
    public boolean accepts(String typed) {
      return typed.strip().equals(expected);
    }
  }

  /// Describes the result of a successful run. It can read the cluster, but cannot fail the run;
  /// that is the job of a final guarded step.
  @FunctionalInterface
  interface Conclusion {
    List<Message> describe() throws InterruptedException;
  }

  /// Proposes a plan that needs only a yes/no confirmation.
  static Ready ready(Plan plan, List<Message> announcement) {
    return new Ready(plan, announcement, Optional.empty(), Set.of(), List::of, List.of());
  }

  /// Refuses for a reason that waiting does not resolve. See {@link Finding#of}.
  static Refused refused(String key, Object... arguments) {
    return new Refused(Finding.of(key, arguments), false);
  }
}
