package futago.engine;

import futago.remote.NodeLock;
import futago.spec.NodeSpec;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What the user has agreed to overwrite. A token covers only the object that it names. If the user
/// was shown the conflicts before confirming, it covers the object only in the state that was
/// shown.
///
/// @param tokens the subjects of the confirmed conflicts
/// @param shown the conflicts that the user saw; empty if there was no prompt, as in a script
/// @param announced the tokens that were confirmed with an announcement instead of a conflict, and
///   so cover their object in any state
/// @param withheld the work that needs a consent which the user could not be asked for
public record Confirmations(
    Set<String> tokens,
    Optional<Set<StepState.Conflict>> shown,
    Set<String> announced,
    Withheld withheld) {
  public Confirmations {
    tokens = Set.copyOf(tokens);
    shown = shown.map(Set::copyOf);
    announced = Set.copyOf(announced);
  }

  /// Returns the confirmations for tokens that were given without a prompt.
  public static Confirmations of(Set<String> tokens) {
    return new Confirmations(tokens, Optional.empty(), Set.of(), Withheld.NOTHING);
  }

  /// Returns the confirmations for conflicts whose tokens the user typed at a prompt.
  public static Confirmations ofShown(Collection<StepState.Conflict> conflicts) {
    return of(conflicts.stream().map(StepState.Conflict::subject).collect(Collectors.toSet()))
        .asShown(conflicts);
  }

  /// Returns a copy that covers these conflicts only for as long as they stay the same.
  public Confirmations asShown(Collection<StepState.Conflict> conflicts) {
    return new Confirmations(tokens, Optional.of(Set.copyOf(conflicts)), announced, withheld);
  }

  /// Returns a copy that also covers these subjects, in any state.
  public Confirmations plusAnnounced(Set<String> subjects) {
    var all = new HashSet<>(tokens);
    all.addAll(subjects);
    return new Confirmations(all, shown, subjects, withheld);
  }

  /// Returns a copy that may also break the nodes' stale locks.
  public Confirmations breakingLocksOf(List<NodeSpec> nodes) {
    var all = new HashSet<>(tokens);
    nodes.forEach(node -> all.add(NodeLock.confirmationToken(node.name())));
    return new Confirmations(all, shown, announced, withheld);
  }

  /// Returns a copy that refuses this work.
  public Confirmations withholding(Withheld work) {
    return new Confirmations(tokens, shown, announced, work);
  }

  /// Whether a conflict may be overwritten.
  ///
  /// @param afterChanges whether the run has changed the nodes. Some conflicts, such as those in
  ///   the CIB, become visible only then, so no prompt could have shown them
  boolean cover(StepState.Conflict conflict, boolean afterChanges) {
    if (conflict.subject().isEmpty() || !tokens.contains(conflict.subject())) {
      return false;
    }
    if (announced.contains(conflict.subject())
        || shown.isEmpty()
        || shown.get().contains(conflict)) {
      return true;
    }
    return afterChanges
        && shown.get().stream().noneMatch(seen -> seen.subject().equals(conflict.subject()));
  }
}
