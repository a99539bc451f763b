package futago.engine;

import futago.text.Message;
import java.time.Duration;
import java.util.Optional;

/// A condition on the whole cluster that must hold just before a step changes anything. Unlike a
/// step's check, it is not evaluated up front or in a dry run, because it usually depends on the
/// steps before it.
public interface Guard {
  /// Evaluates the condition on fresh information.
  ///
  /// @return why the step must not start; empty if it can
  Optional<Obstacle> evaluate() throws InterruptedException;

  /// Returns how long the run waits for a retryable obstacle to clear.
  Duration timeout();

  /// The reason why a step must not start.
  ///
  /// @param what the problem
  /// @param remedy what the user should do
  /// @param retryable whether the problem might clear without intervention
  record Obstacle(Message what, Message remedy, boolean retryable) {}
}
