package futago.ui.plan;

/// What the buttons of an {@link OperationPanel} do.
public interface OperationControls {
  /// Starts the proposal that is shown.
  void confirm();

  /// Closes the panel, unless the operation is running.
  void dismiss();

  /// Stops the running operation.
  void stop();

  /// Overrides the refusal that is shown: breaks the stale lock, or asks to overwrite the conflict.
  void override();
}
