package futago.simulator;

/// An operation on a running cluster during which Futago can crash.
interface CrashableOperation {
  /// Returns the name to use in assertion messages.
  String name();

  /// Prepares the cluster, arms `death`, and runs the operation until it completes or Futago
  /// crashes.
  ///
  /// @return the check to run afterward
  Aftermath begin(SimulatedCrash crash) throws Exception;

  /// The check after an operation, whether it completed or crashed.
  @FunctionalInterface
  interface Aftermath {
    /// Fails if anything was lost.
    ///
    /// @param when describes the operation and crash point, for assertion messages
    void prove(String when) throws Exception;
  }
}
