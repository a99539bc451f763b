package futago.operation;

import futago.cluster.model.Finding;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.Withheld;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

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

  /// The operation can run. An instance is immutable: each method that refines it returns a copy.
  final class Ready implements Proposal {
    private final Plan plan;
    private final List<Message> announcement;
    private List<Message> warnings = List.of();
    private boolean needsConsent = true;
    private boolean isHarmless;
    private Withheld withheld = Withheld.NOTHING;
    private List<TypedConfirmation> confirmations = List.of();
    private List<Object> assumptions = List.of();
    private RunOptions options = RunOptions.defaults();
    private boolean locksNodes = true;
    private Conclusion conclusion = List::of;
    private List<Message> advice = List.of();
    private FollowUp afterSuccess = Optional::empty;
    private FollowUp afterFailure = Optional::empty;

    private Ready(Plan plan, List<Message> announcement) {
      this.plan = plan;
      this.announcement = List.copyOf(announcement);
    }

    private Ready with(Consumer<Ready> change) {
      var copy = new Ready(plan, announcement);
      copy.warnings = warnings;
      copy.needsConsent = needsConsent;
      copy.isHarmless = isHarmless;
      copy.withheld = withheld;
      copy.confirmations = confirmations;
      copy.assumptions = assumptions;
      copy.options = options;
      copy.locksNodes = locksNodes;
      copy.conclusion = conclusion;
      copy.advice = advice;
      copy.afterSuccess = afterSuccess;
      copy.afterFailure = afterFailure;
      change.accept(copy);
      return copy;
    }

    /// Adds a warning, which is shown before the announcement.
    public Ready warning(Message line) {
      return with(
          copy -> copy.warnings = Stream.concat(warnings.stream(), Stream.of(line)).toList());
    }

    /// Starts without a yes/no question, because the operation is harmless or continues one that
    /// the user has confirmed. Typed confirmations still apply.
    public Ready withoutConsent() {
      return with(copy -> copy.needsConsent = false);
    }

    /// Declares that the operation neither stops the database nor removes anything. It still asks,
    /// but also runs if nobody can be asked.
    public Ready harmless() {
      return harmlessIf(true);
    }

    /// Declares whether the operation is [#harmless].
    public Ready harmlessIf(boolean condition) {
      return with(copy -> copy.isHarmless = condition);
    }

    /// Names the work that is not [#harmless], if only the checks can tell whether it is pending.
    public Ready exceptFor(Withheld work) {
      return with(copy -> copy.withheld = work);
    }

    /// Adds a text that the user must type. It replaces the yes/no question.
    public Ready confirmedByTyping(TypedConfirmation typed) {
      return with(copy ->
          copy.confirmations = Stream.concat(confirmations.stream(), Stream.of(typed)).toList());
    }

    /// Names the facts on which the confirmation rests. If they differ after the prompt, the
    /// operation does not start.
    public Ready assuming(Object... facts) {
      return with(copy -> copy.assumptions = List.of(facts));
    }

    /// Selects the steps to run, what they may overwrite, and the secrets to mask.
    public Ready withOptions(RunOptions other) {
      return with(copy -> copy.options = other);
    }

    /// Lets the steps overwrite the conflicts with these subjects.
    public Ready overwriting(Set<String> subjects) {
      return withOptions(options.erasing(subjects));
    }

    /// Runs without the node locks, so that other operations are not blocked in the meantime.
    public Ready withoutLocks() {
      return with(copy -> copy.locksNodes = false);
    }

    /// Sets the messages to show after a successful run.
    public Ready concluding(Conclusion other) {
      return with(copy -> copy.conclusion = other);
    }

    /// Sets how to continue or go back after a run that failed or was canceled.
    public Ready advising(List<Message> lines) {
      return with(copy -> copy.advice = List.copyOf(lines));
    }

    /// Sets what follows a successful run.
    public Ready followedBy(FollowUp next) {
      return with(copy -> copy.afterSuccess = next);
    }

    /// Sets what follows a failed run.
    public Ready followedOnFailureBy(FollowUp next) {
      return with(copy -> copy.afterFailure = next);
    }

    public Plan plan() {
      return plan;
    }

    /// What will happen, including any downtime; shown before the confirmation.
    public List<Message> announcement() {
      return announcement;
    }

    public List<Message> warnings() {
      return warnings;
    }

    /// Whether the user must confirm the operation in any way.
    public boolean needsConfirmation() {
      return needsConsent || !confirmations.isEmpty();
    }

    /// Whether the operation may run without consent if nobody can be asked.
    public boolean isHarmless() {
      return isHarmless;
    }

    /// The work that such a run must refuse.
    public Withheld withheld() {
      return withheld;
    }

    /// The texts that the user must type, in order; empty if "yes" is enough.
    public List<TypedConfirmation> confirmations() {
      return confirmations;
    }

    List<Object> assumptions() {
      return assumptions;
    }

    public RunOptions options() {
      return options;
    }

    boolean locksNodes() {
      return locksNodes;
    }

    public Conclusion conclusion() {
      return conclusion;
    }

    public List<Message> advice() {
      return advice;
    }

    /// Returns the operation that continues this one after a run, if any.
    Optional<Operation> followUp(RunOutcome outcome) throws InterruptedException {
      return switch (outcome) {
        case RunOutcome.Done _ -> afterSuccess.next();
        case RunOutcome.Failed _ -> afterFailure.next();
        case RunOutcome.Refused _, RunOutcome.Cancelled _ -> Optional.empty();
      };
    }
  }

  /// Describes the result of a successful run. It can read the cluster, but cannot fail the run;
  /// that is the job of a final guarded step.
  @FunctionalInterface
  interface Conclusion {
    List<Message> describe() throws InterruptedException;
  }

  /// Chooses the next part of an operation whose later steps depend on the result of earlier ones.
  /// That part is proposed, confirmed and journaled like any other operation.
  @FunctionalInterface
  interface FollowUp {
    Optional<Operation> next() throws InterruptedException;
  }

  /// Returns what would run after all confirmations, including that of an override.
  default Optional<Ready> runnable() {
    return switch (this) {
      case Ready ready -> Optional.of(ready);
      case Overridable refused -> Optional.of(refused.anyway());
      case Refused _, NothingToDo _ -> Optional.empty();
    };
  }

  /// Proposes a plan that needs only a yes/no confirmation.
  static Ready ready(Plan plan, List<Message> announcement) {
    return new Ready(plan, announcement);
  }

  /// Refuses for a reason that waiting does not resolve. See {@link Finding#of}.
  static Refused refused(String key, Object... arguments) {
    return new Refused(Finding.of(key, arguments), false);
  }
}
