package futago.engine;

import futago.remote.OutputListener;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// An event in a run. Text in events contains no secrets or terminal control characters.
///
/// A step first emits {@link Started} and {@link Checked} for each of its nodes. The action events
/// of the nodes that need changes follow, interleaved. Then comes {@link Verified} for each node,
/// and finally {@link Finished}.
public sealed interface RunEvent {
  Instant at();

  /// The run started.
  ///
  /// @param cluster the cluster's name
  /// @param nodes the host names, starting with the node that the spec designates as active
  /// @param steps the selected steps, in order
  /// @param operation see {@link Plan#operation}; journals of earlier releases lack it
  record RunStarted(
      Instant at,
      String cluster,
      List<String> nodes,
      List<StepId> steps,
      Optional<String> operation)
      implements RunEvent {
    public RunStarted {
      nodes = List.copyOf(nodes);
      steps = List.copyOf(steps);
    }

    /// Creates the event for an installation or removal.
    public RunStarted(Instant at, String cluster, List<String> nodes, List<StepId> steps) {
      this(at, cluster, nodes, steps, Optional.empty());
    }
  }

  /// A step started on a node.
  record Started(Instant at, StepId step, String node) implements RunEvent {}

  /// A step's state on a node was determined.
  record Checked(Instant at, StepId step, String node, StepState state) implements RunEvent {}

  /// An action started.
  ///
  /// @param index the 1-based position among the step's actions on this node; conditional actions
  ///   are numbered directly after their condition
  record ActionStarted(Instant at, StepId step, String node, int index, ShownAction action)
      implements RunEvent {}

  /// A command printed a line.
  record OutputLine(Instant at, StepId step, String node, OutputListener.Stream stream, String line)
      implements RunEvent {}

  /// Marks output lines that the journal dropped. Occurs only in journals, never in a live run.
  record OutputOmitted(Instant at, StepId step, String node, long lines) implements RunEvent {}

  /// A long action reported progress.
  ///
  /// @param percent 0 to 100
  /// @param left the remaining time, if the command reports it
  record Progressed(Instant at, StepId step, String node, double percent, Optional<Duration> left)
      implements RunEvent {}

  /// An action is taking longer than expected but continues.
  ///
  /// @param why what the action is waiting for, or that it will be retried
  record Delayed(Instant at, StepId step, String node, Message why) implements RunEvent {}

  /// A notice for the user that does not stop the run, for example that a stale lock was broken.
  record Noticed(Instant at, StepId step, String node, Message what) implements RunEvent {}

  /// An action finished.
  ///
  /// @param status the exit status; for a condition, the status of its test
  /// @param changed whether the action changed, or might have changed, the node
  record ActionFinished(
      Instant at,
      StepId step,
      String node,
      int index,
      int status,
      Duration duration,
      boolean changed)
      implements RunEvent {}

  /// A step's postconditions were verified on a node.
  record Verified(Instant at, StepId step, String node, Duration duration) implements RunEvent {}

  /// A command has shown a step's result on a node; see [Step#inspections].
  ///
  /// @param command the command with its prompt, as a person would type it
  record Inspected(Instant at, StepId step, String node, String command, List<String> lines)
      implements RunEvent {
    public Inspected {
      lines = List.copyOf(lines);
    }
  }

  /// A step failed on a node. The peer might still be finishing its command.
  record Failed(Instant at, StepFailure failure) implements RunEvent {}

  /// A step finished on all of its nodes.
  record Finished(Instant at, StepId step, StepOutcome outcome, Duration duration)
      implements RunEvent {}

  /// The run finished. This is always the last event.
  record RunFinished(Instant at, RunOutcome outcome) implements RunEvent {}
}
