package futago.operation.action;

import futago.command.Action;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// What a cluster action does in the current state. {@link ActionOperation} turns it into steps.
///
/// @param request the requested action
/// @param expectation a description of what will happen
/// @param work the commands, which are shown before they run
/// @param groupWillBeOn the node that will be active afterward; empty if it cannot be predicted
/// @param differences the differences between the disks that the user must accept first
record PlannedAction(
    ActionRequest request,
    Message expectation,
    List<Work> work,
    Optional<String> groupWillBeOn,
    DiskDifferences differences) {
  PlannedAction {
    work = List.copyOf(work);
  }

  /// Creates an action that differences between the disks do not affect.
  PlannedAction(
      ActionRequest request, Message expectation, List<Work> work, Optional<String> groupWillBeOn) {
    this(request, expectation, work, groupWillBeOn, DiskDifferences.NONE);
  }

  /// The commands for one node.
  ///
  /// @param step the name of the step, whose ID is `action.STEP`
  /// @param node the node that runs them
  /// @param commands the commands, in order
  /// @param handover present if the commands begin to move the database away from the node
  record Work(String step, String node, List<Action> commands, Optional<Handover> handover) {
    Work {
      commands = List.copyOf(commands);
    }

    /// Creates work that moves no database.
    Work(String step, String node, List<Action> commands) {
      this(step, node, commands, Optional.empty());
    }
  }

  /// A planned move of the database.
  ///
  /// @param target the node that must be able to serve it
  /// @param programs the directory of PostgreSQL's programs
  record Handover(String target, String programs) {}
}
