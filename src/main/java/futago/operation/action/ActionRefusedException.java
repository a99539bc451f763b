package futago.operation.action;

import futago.cluster.model.Finding;
import futago.operation.Proposal;
import futago.text.Message;
import java.util.Optional;

/// Thrown during planning if an action is unsafe, impossible or unnecessary in the current state.
final class ActionRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Proposal proposal;

  ActionRefusedException(String key, Object... arguments) {
    this(Finding.of(key, arguments));
  }

  ActionRefusedException(Finding why) {
    this(new Proposal.Refused(why, false));
  }

  private ActionRefusedException(Proposal proposal) {
    super(proposal.toString());
    this.proposal = proposal;
  }

  /// Creates a refusal whose reason might be transient.
  ///
  /// @param retryable whether the cluster might resolve the reason automatically
  static ActionRefusedException of(Finding why, boolean retryable) {
    return new ActionRefusedException(new Proposal.Refused(why, retryable));
  }

  /// Reports that the cluster is already in the requested state.
  static ActionRefusedException unnecessary(Message message) {
    return new ActionRefusedException(new Proposal.NothingToDo(message));
  }

  Proposal proposal() {
    return proposal;
  }

  /// Returns the refusal; empty if the action is merely unnecessary.
  Optional<Proposal.Refused> refusal() {
    return proposal instanceof Proposal.Refused refused ? Optional.of(refused) : Optional.empty();
  }
}
