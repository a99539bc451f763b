package futago.engine;

import futago.command.Secret;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The options of a run.
///
/// @param from the first step or stage to run
/// @param until the last step or stage to run
/// @param skip the steps to skip
/// @param confirmations the conflicts that may be overwritten
/// @param secrets passwords to mask in output, in addition to those in the plan's actions
/// @param hasText whether a key is in the text bundles, so that a step can define its own remedy as
///   `step.ID.cure`
/// @param pace the speed of the run's clock relative to real time; 1 except in accelerated
///   simulations
public record RunOptions(
    Optional<String> from,
    Optional<String> until,
    Set<StepId> skip,
    Confirmations confirmations,
    Set<Secret> secrets,
    Predicate<String> hasText,
    double pace) {
  public RunOptions {
    skip = Set.copyOf(skip);
    secrets = Set.copyOf(secrets);
    if (!(pace > 0)) {
      throw new IllegalArgumentException("time must go on: " + pace);
    }
  }

  /// Returns the defaults: run all steps and overwrite nothing.
  public static RunOptions defaults() {
    return new RunOptions(
        Optional.empty(),
        Optional.empty(),
        Set.of(),
        Confirmations.of(Set.of()),
        Set.of(),
        _ -> false,
        1);
  }

  /// Returns a copy that starts at this step or stage.
  public RunOptions from(String name) {
    return new RunOptions(Optional.of(name), until, skip, confirmations, secrets, hasText, pace);
  }

  /// Returns a copy that ends after this step or stage.
  public RunOptions until(String name) {
    return new RunOptions(from, Optional.of(name), skip, confirmations, secrets, hasText, pace);
  }

  public RunOptions skipping(Set<StepId> steps) {
    return new RunOptions(from, until, steps, confirmations, secrets, hasText, pace);
  }

  /// Returns a copy that may overwrite the conflicts with these subjects.
  public RunOptions erasing(Set<String> subjects) {
    return confirming(Confirmations.of(subjects));
  }

  /// Returns a copy with these confirmations.
  public RunOptions confirming(Confirmations given) {
    return new RunOptions(from, until, skip, given, secrets, hasText, pace);
  }

  /// Returns the confirmation tokens that the user typed.
  public Set<String> erase() {
    return confirmations.tokens();
  }

  /// Returns a copy that also masks these secrets in output.
  public RunOptions masking(Set<Secret> others) {
    return new RunOptions(from, until, skip, confirmations, others, hasText, pace);
  }

  /// Returns a copy that uses this predicate to find step-specific remedies.
  public RunOptions withTexts(Predicate<String> known) {
    return new RunOptions(from, until, skip, confirmations, secrets, known, pace);
  }

  /// Returns a copy whose clock runs at this multiple of real time.
  public RunOptions atPace(double otherPace) {
    return new RunOptions(from, until, skip, confirmations, secrets, hasText, otherPace);
  }

  /// Returns the steps of a plan that these options select, in order.
  ///
  /// @throws NoSuchStepException if a name is unknown or the range is empty
  public List<Step> stepsOf(Plan plan) throws NoSuchStepException {
    List<Step> all = plan.steps().stream().filter(step -> !step.runsAfterFailure()).toList();
    int first = from.isPresent() ? indices(all, from.get()).getFirst() : 0;
    int last = until.isPresent() ? indices(all, until.get()).getLast() : all.size() - 1;
    if (first > last) {
      throw new NoSuchStepException(
          Message.of("engine.steps.none", from.orElse(""), until.orElse("")));
    }
    return all.subList(first, last + 1).stream().filter(step -> !skip.contains(step.id())).toList();
  }

  /// Whether any of the selected steps matches. Names that the plan lacks select nothing.
  public boolean selects(Plan plan, Predicate<Step> wanted) {
    try {
      return stepsOf(plan).stream().anyMatch(wanted);
    } catch (NoSuchStepException _) {
      return false;
    }
  }

  private static List<Integer> indices(List<Step> steps, String name) throws NoSuchStepException {
    List<Integer> found =
        java.util.stream.IntStream.range(0, steps.size())
            .filter(i ->
                steps.get(i).id().value().equals(name) || steps.get(i).id().stage().equals(name))
            .boxed()
            .toList();
    if (found.isEmpty()) {
      throw new NoSuchStepException(
          Message.of(
              "engine.steps.unknown",
              name,
              steps.stream()
                  .flatMap(step -> java.util.stream.Stream.of(step.id().stage(), step.id().value()))
                  .distinct()
                  .collect(Collectors.joining(", "))));
    }
    return found;
  }
}
