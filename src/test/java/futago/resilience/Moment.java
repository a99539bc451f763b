package futago.resilience;

/// A point at which Futago can crash: a command of a run and its progress.
///
/// @param step the step ID
/// @param node the node name
/// @param action the action's number within the step on that node, starting at 1
/// @param phase how far the command has progressed
record Moment(String step, String node, int action, Phase phase) {
  /// A command's progress at the time of the crash.
  enum Phase {
    /// The command was not sent.
    BEFORE,
    /// The command's input was truncated: halfway through a file, or entirely for short input.
    HALF,
    /// The command had just started and keeps running without a connection.
    CUT,
    /// The command's result arrived, but nothing after it ran.
    AFTER
  }

  @Override
  public String toString() {
    return step + " " + node + " #" + action + " " + phase;
  }
}
