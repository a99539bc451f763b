package futago.engine;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What the user has agreed to overwrite. A token covers only the object that it names. If the user
/// was shown the conflicts before confirming, it covers the object only in the state that was
/// shown.
///
/// @param tokens the subjects of the confirmed conflicts
/// @param shown the conflicts that the user saw; empty if there was no prompt, as in a script
public record Confirmations(Set<String> tokens, Optional<Set<StepState.Conflict>> shown) {
  public Confirmations {
    tokens = Set.copyOf(tokens);
    shown = shown.map(Set::copyOf);
  }

  /// Returns the confirmations for tokens that were given without a prompt.
  public static Confirmations of(Set<String> tokens) {
    return new Confirmations(tokens, Optional.empty());
  }

  /// Returns the confirmations for conflicts whose tokens the user typed at a prompt.
  public static Confirmations ofShown(Collection<StepState.Conflict> conflicts) {
    return of(conflicts.stream().map(StepState.Conflict::subject).collect(Collectors.toSet()))
        .asShown(conflicts);
  }

  /// Returns a copy that covers these conflicts only for as long as they stay the same.
  public Confirmations asShown(Collection<StepState.Conflict> conflicts) {
    return new Confirmations(tokens, Optional.of(Set.copyOf(conflicts)));
  }

  /// Whether a conflict may be overwritten.
  ///
  /// @param afterChanges whether the run has changed the nodes. Some conflicts, such as those in
  ///   the CIB, become visible only then, so no prompt could have shown them
  boolean cover(StepState.Conflict conflict, boolean afterChanges) {
    if (conflict.subject().isEmpty() || !tokens.contains(conflict.subject())) {
      return false;
    }
    if (shown.isEmpty() || shown.get().contains(conflict)) {
      return true;
    }
    return afterChanges
        && shown.get().stream().noneMatch(seen -> seen.subject().equals(conflict.subject()));
  }
}
