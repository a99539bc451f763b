package futago.practice.simulation;

/// Thrown if the simulated database rejects a client or is unavailable.
public final class RefusedException extends Exception {
  /// Creates the exception.
  ///
  /// @param message the server's error message, or a description of the failure
  /// @param cause the underlying failure in the simulator
  public RefusedException(String message, Throwable cause) {
    super(message, cause);
  }
}
