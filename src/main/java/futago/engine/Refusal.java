package futago.engine;

import futago.remote.NodeLock;

/// An unconfirmed conflict that stopped a run before it could destroy something.
///
/// @param step the step that found the conflict
/// @param node the affected node
/// @param conflict what was found, and the confirmation token that overrides it
public record Refusal(StepId step, String node, StepState.Conflict conflict) {
  /// Whether the conflict is the lock of a run that might be dead, which the user can break.
  public boolean isStaleLock() {
    return conflict.subject().equals(NodeLock.confirmationToken(node));
  }
}
