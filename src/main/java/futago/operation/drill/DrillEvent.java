package futago.operation.drill;

import futago.cluster.client.ProbeSlot;
import futago.cluster.model.ClusterStatus;
import futago.text.Message;

/// An event in a running drill. Events come from several threads but are delivered one at a time.
public sealed interface DrillEvent {
  /// A phase has started.
  ///
  /// @param phase the phase
  /// @param message its description for the user
  /// @param atMillis the time since the start of the drill
  record PhaseBegan(Phase phase, Message message, long atMillis) implements DrillEvent {}

  /// The client attempted to write a row.
  record Row(ProbeSlot slot) implements DrillEvent {}

  /// A command on a node printed a line.
  record Output(String node, String line) implements DrillEvent {}

  /// A non-fatal notice, for example that the lock of a dead process was replaced.
  record Noticed(Message what) implements DrillEvent {}

  /// The cluster status was polled.
  record StatusPolled(ClusterStatus status) implements DrillEvent {}

  /// The phases of a drill, in order.
  enum Phase {
    /// The client starts writing.
    WRITING,
    /// The fault is injected.
    HARM,
    /// The cluster is polled until it has reacted to the fault.
    WATCH,
    /// The fault is reverted.
    HEAL,
    /// The drill waits until both nodes are online, both disks are UpToDate and no failure is
    /// recorded.
    RECOVERY,
    /// The client reads its rows back and counts them.
    READ_BACK,
    /// The database is switched back to the original node.
    RETURN,
    /// The drill has finished.
    OVER
  }
}
