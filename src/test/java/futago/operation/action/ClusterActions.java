package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.ClusterNodes;
import futago.engine.EventListener;
import futago.engine.RunOutcome;
import futago.operation.ClusterContext;
import futago.operation.OperationResult;
import futago.operation.OperationRun;
import futago.operation.Proposal;
import futago.spec.ClusterSpec;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/// Proposes and executes cluster actions without a front end.
///
/// @param state the state directory for the journals; empty writes none
public record ClusterActions(ClusterContext cluster, Optional<Path> state) {
  /// Creates actions that write no journal.
  ///
  /// @param pace node seconds per real second
  public ClusterActions(ClusterSpec spec, ClusterNodes nodes, InstantSource clock, double pace) {
    this(new ClusterContext(spec, nodes, clock, pace), Optional.empty());
  }

  /// Makes the proposal for the current status.
  public Proposal plan(ActionRequest request) throws InterruptedException {
    return plan(request, cluster.status());
  }

  public Proposal plan(ActionRequest request, ClusterStatus status) {
    return new ActionOperation(request).propose(cluster, status);
  }

  public OperationResult execute(Proposal.Ready proposal, EventListener listener)
      throws InterruptedException {
    RunOutcome outcome =
        new OperationRun(cluster, "test action", state).execute(proposal, listener);
    return OperationResult.of(outcome, proposal, cluster);
  }
}
