package futago.engine;

import com.fasterxml.jackson.annotation.JsonProperty;
import futago.text.Message;
import java.util.Optional;

/// Describes why a step failed on a node. The text contains no secrets or terminal control
/// characters.
///
/// @param step the step
/// @param node the node's name
/// @param action the action that failed; empty if the node was being probed
/// @param status the exit status, if the command completed
/// @param error the complete standard error
/// @param output the last lines of standard output
/// @param what the error message for the user
/// @param remedy the suggested remedy
public record StepFailure(
    StepId step,
    String node,
    Optional<ShownAction> action,
    Optional<Integer> status,
    String error,
    String output,
    Message what,
    @JsonProperty("cure") Message remedy) {
  /// Whether the command did not run to completion, for example because the connection was lost.
  public boolean isConnectionFailure() {
    // A wait that timed out and a failed reboot can lack a status too, but the engine words those.
    return action.isPresent() && status.isEmpty() && !what.key().startsWith("engine.");
  }

  /// Returns a copy with another message and remedy.
  public StepFailure explainedAs(Message otherWhat, Message otherRemedy) {
    return new StepFailure(step, node, action, status, error, output, otherWhat, otherRemedy);
  }
}
