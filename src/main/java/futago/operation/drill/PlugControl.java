package futago.operation.drill;

/// The power control of a practice lab, which can also power off a fence device.
public interface PlugControl extends PowerControl {
  /// Cuts the power of a node and of its fence device. [#on] restores both.
  ///
  /// @throws PowerException if the operation fails
  void pullPlug(String node) throws PowerException, InterruptedException;
}
