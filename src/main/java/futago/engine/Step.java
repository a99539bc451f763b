package futago.engine;

import futago.command.Action;
import futago.command.Facts;
import futago.command.Inspection;
import futago.command.Probe;
import futago.command.WaitFor;
import futago.spec.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One unit of a plan, displayed as one slide. A step is pure data: probes, actions and
/// postconditions. Only the {@link Runner} contacts nodes. The slide, the dry run, the exported
/// script and the report read the same data, so they cannot disagree.
public interface Step {
  /// Returns the step's ID, which is also its key in the text bundles.
  StepId id();

  /// Returns the hosts that the step runs on.
  default Target target() {
    return Target.BOTH;
  }

  /// Returns the one host that the step runs on, whichever role it has. Overrides {@link #target}.
  default Optional<NodeSpec> namedNode() {
    return Optional.empty();
  }

  /// Returns the conditions that must hold just before the step is applied. They are not evaluated
  /// if the step is already satisfied.
  default List<Guard> guards() {
    return List.of();
  }

  /// Whether the step runs only after the run has failed or was canceled, to clean up.
  default boolean runsAfterFailure() {
    return false;
  }

  /// Whether such a cleanup step is left out after a failure, and runs only after a cancellation.
  default boolean needsCancellation() {
    return false;
  }

  /// Returns the interpreter for the output of the step's programs.
  default OutputReader outputReader() {
    return OutputReader.PLAIN;
  }

  /// Returns the actions for a node, in order. Has no side effects.
  List<Action> actions(NodeSpec node);

  /// Whether {@link #check} also needs the states of the files that the actions write or edit.
  default boolean comparesFiles() {
    return true;
  }

  /// Returns the other probes that {@link #check} needs.
  default List<Probe> probes(NodeSpec node) {
    return List.of();
  }

  /// Decides whether the step is satisfied, missing or in conflict on a node. Uses only the probe
  /// results and has no side effects.
  ///
  /// @param node the node to check
  /// @param facts the probe results of that node
  /// @param all the probe results of all of the step's hosts by name, for checks that compare nodes
  StepState check(NodeSpec node, Facts facts, Map<String, Facts> all);

  /// Like {@link #check}, with one state for each object on the node. A step that can destroy
  /// several objects returns a conflict for each, so that each needs its own confirmation.
  default List<StepState> checkEach(NodeSpec node, Facts facts, Map<String, Facts> all) {
    return List.of(check(node, facts, all));
  }

  /// Whether the witness is probed too and its results are passed to {@link #check}. Other steps
  /// see only the two nodes.
  default boolean involvesWitness() {
    return target() == Target.WITNESS;
  }

  /// Returns the actions that back up and remove whatever caused a conflict in {@link #check}. They
  /// run before the step's actions, and only if the user has typed the conflict's subject.
  default List<Action> conflictCleanup(NodeSpec node) {
    return List.of();
  }

  /// Like {@link #conflictCleanup(NodeSpec)}, for one of the conflicts from {@link #checkEach}.
  default List<Action> conflictCleanup(NodeSpec node, StepState.Conflict conflict) {
    return conflictCleanup(node);
  }

  /// Returns the postconditions for a node. They are checked only after all nodes have finished the
  /// step's actions.
  default List<WaitFor> verification(NodeSpec node) {
    return List.of();
  }

  /// Returns the commands that show the step's result on a node. They run after the step has been
  /// applied, or if the run ends with it. Their failure does not affect the step.
  default List<Inspection> inspections(NodeSpec node) {
    return List.of();
  }

  /// Whether the step only verifies. Such a step runs whenever an earlier step of the same run was
  /// applied, and not if everything was already satisfied.
  default boolean verifiesOnly() {
    return false;
  }

  /// Whether the user may continue after this step fails, because neither the cluster nor a later
  /// step depends on it.
  default boolean skippable() {
    return false;
  }
}
