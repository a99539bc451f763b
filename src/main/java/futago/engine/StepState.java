package futago.engine;

import com.fasterxml.jackson.annotation.JsonInclude;
import futago.text.Message;
import java.util.Optional;

/// The result of checking a step on a node.
public sealed interface StepState {
  /// The step is already done.
  ///
  /// @param found what a step that only checks has found
  record Satisfied(@JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Message> found)
      implements StepState {}

  /// The step needs to be applied.
  ///
  /// @param why what is missing or differs
  record Missing(Message why) implements StepState {}

  /// Applying the step would destroy or replace something that Futago does not own. The step is
  /// blocked until the user types the confirmation token.
  ///
  /// @param found what was found
  /// @param subject what would be lost, such as `alice:/dev/sdb1`; this is the confirmation token
  ///   and the value of `--confirm`. Empty if the conflict cannot be overridden
  record Conflict(Message found, String subject) implements StepState {
    private static final String SIDE = ":changes";

    /// Creates the conflict for one side of a split brain, in which exactly one node must discard
    /// its changes.
    public static Conflict ofSide(Message found, String node) {
      return new Conflict(found, sideOf(node));
    }

    /// Returns the confirmation token that discards a node's changes.
    public static String sideOf(String node) {
      return node + SIDE;
    }

    /// Whether this is one side of a split brain. Confirming either side resolves both conflicts.
    public boolean isSide() {
      return subject.endsWith(SIDE);
    }
  }

  static StepState satisfied() {
    return new Satisfied(Optional.empty());
  }

  /// Returns a {@link Missing} state with this message as the reason.
  static StepState missing(String key, Object... arguments) {
    return new Missing(Message.of(key, arguments));
  }
}
