package futago.engine;

import futago.command.Action;
import futago.remote.CommandResult;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Interprets the output of a step's programs, so that the engine need not know them. All text that
/// it receives is sanitized.
public interface OutputReader {
  /// Interprets nothing.
  OutputReader PLAIN = new OutputReader() {};

  /// Whether a line is meant for Futago, and is therefore not displayed.
  default boolean hides(String line) {
    return false;
  }

  /// Returns what a running command is waiting for, if the line reports that.
  default Optional<Message> delay(String line) {
    return Optional.empty();
  }

  /// Returns the line to display for one poll of a wait. A repeated line is displayed only once.
  default Optional<String> pollLine(CommandResult poll) {
    return Optional.empty();
  }

  /// Returns the notices for the user from a finished command.
  default List<Message> notices(CommandResult result) {
    return List.of();
  }

  /// Returns a failure with a better message or remedy than the engine's, or else unchanged.
  ///
  /// @param action the action that failed
  default StepFailure explain(StepFailure failure, Action action) {
    return failure;
  }
}
