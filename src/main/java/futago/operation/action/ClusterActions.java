package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.SplitBrainSide;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.SplitBrainSideReader;
import futago.engine.EventListener;
import futago.engine.RunOutcome;
import futago.operation.ClusterContext;
import futago.operation.OperationResult;
import futago.operation.OperationRun;
import futago.operation.Proposal;
import futago.spec.ClusterSpec;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Plans and executes cluster actions for callers that poll the status themselves: the GUI and the
/// drills.
///
/// @param state the state directory for the journals; empty writes none
public record ClusterActions(ClusterContext cluster, Optional<Path> state) {
  /// Creates actions that write no journal.
  ///
  /// @param clock the nodes' clock
  /// @param pace node seconds per real second
  public ClusterActions(ClusterSpec spec, ClusterNodes nodes, InstantSource clock, double pace) {
    this(new ClusterContext(spec, nodes, clock, pace), Optional.empty());
  }

  /// Reads the cluster status and plans a request. Changes nothing.
  public ActionPlan plan(ActionRequest request) throws InterruptedException {
    return plan(request, cluster.status());
  }

  /// Plans a request against the given status. Contacts no node.
  public ActionPlan plan(ActionRequest request, ClusterStatus status) {
    return Planner.plan(cluster.spec(), request, status);
  }

  /// Reads from each reachable node what the user needs to choose a side of a split brain.
  public List<SplitBrainSide> sides() throws InterruptedException {
    return new SplitBrainSideReader(cluster.spec(), cluster.nodes()).read();
  }

  /// Returns the steps of a planned action, for the engine.
  public Proposal.Ready proposal(ActionPlan.Ready plan) {
    return plan.differences().confirming(ActionOperation.proposal(cluster, plan, Optional.empty()));
  }

  /// Executes a plan that the user has confirmed, unless the cluster has changed since.
  ///
  /// @throws InterruptedException if the calling thread was interrupted; the running command is
  ///   killed, and a switchover in progress removes its location constraint
  public OperationResult execute(ActionPlan.Ready plan, EventListener listener)
      throws InterruptedException {
    Proposal.Ready proposal = proposal(plan);
    String name = new ActionOperation(plan.request()).name();
    RunOutcome outcome = new OperationRun(cluster, name, proposal, false, state, listener).run();
    return OperationResult.of(outcome, proposal, cluster);
  }
}
