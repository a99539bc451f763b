package futago.ui.plan;

import futago.engine.Plan;
import futago.operation.OperationResult;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.text.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the panel shows of an operation.
public sealed interface OperationState {
  /// The name of the operation, for the user.
  Message title();

  /// Futago is inspecting the cluster.
  record Preparing(Message title) implements OperationState {}

  /// There is only something to read: the result of a check, or that nothing needs to be done.
  ///
  /// @param details a long list that scrolls; often empty
  record Informing(Message title, List<Message> lines, List<Message> details)
      implements OperationState {}

  /// The operation cannot start, or has ended without a result.
  ///
  /// @param lines the reason, and what to do
  record Impossible(Message title, List<Message> lines) implements OperationState {}

  /// The proposal is shown and awaits confirmation.
  ///
  /// @param typed what the user must type now; empty if a click is enough
  record Confirming(Message title, Proposal.Ready proposal, Optional<TypedConfirmation> typed)
      implements OperationState {}

  /// The operation is running.
  record Running(Message title, Plan plan, Instant since) implements OperationState {}

  /// The user has stopped the operation.
  ///
  /// @param advice how to continue or go back
  record Stopped(Message title, List<Message> advice) implements OperationState {}

  /// The operation has finished.
  ///
  /// @param advice how to continue or go back; shown only after a failure
  record Ended(Message title, OperationResult result, List<Message> advice)
      implements OperationState {}
}
