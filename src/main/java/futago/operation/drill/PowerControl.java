package futago.operation.drill;

import futago.text.Message;

/// Power control for nodes that Futago can power off and on: those of a practice lab or a
/// simulation. Without it, nodes power themselves off through SysRq, and the user powers them on
/// again.
public interface PowerControl {
  /// A description of this power control for the user.
  Message description();

  /// Cuts a node's power, without a clean shutdown.
  ///
  /// @throws PowerException if the operation fails
  void off(String node) throws PowerException, InterruptedException;

  /// Powers a node on.
  ///
  /// @throws PowerException if the operation fails
  void on(String node) throws PowerException, InterruptedException;
}
