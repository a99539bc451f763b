package futago.operation.drill;

import futago.command.Action;
import futago.engine.Step;
import futago.operation.Proposal;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;

/// One step of a drill. Steps are data so that they can be shown before they run.
public sealed interface DrillStep {
  /// Run commands on a node.
  ///
  /// @param node the node name
  /// @param actions the commands, in order
  /// @param mayDisconnect whether a lost connection is expected, because the node might be down
  ///   already or the commands take it down
  record Commands(String node, List<Action> actions, boolean mayDisconnect) implements DrillStep {
    public Commands {
      actions = List.copyOf(actions);
    }
  }

  /// Perform a switchover.
  ///
  /// @param proposal the planned switchover
  record Move(Proposal.Ready proposal) implements DrillStep {
    /// Returns the commands of the switchover, for display.
    public List<Commands> commands() {
      var all = new ArrayList<Commands>();
      for (Step step : proposal.plan().steps()) {
        NodeSpec node = step.namedNode().orElseThrow();
        if (!step.actions(node).isEmpty()) {
          all.add(new Commands(node.name(), step.actions(node), false));
        }
      }
      return all;
    }
  }

  /// Wait until the client can write again.
  record AwaitService() implements DrillStep {}

  /// Wait until the node has rows that its peer lacks, and the cluster has marked the peer as
  /// stale.
  record AwaitAhead(String node) implements DrillStep {}

  /// Power a node off through the power control.
  record PowerOff(String node) implements DrillStep {}

  /// Cut the power of a node and of its fence device.
  record PullPlug(String node) implements DrillStep {}

  /// Power a node on through the power control.
  record PowerOn(String node) implements DrillStep {}

  /// Ask the user to power a node on.
  record AskPowerOn(String node) implements DrillStep {}
}
