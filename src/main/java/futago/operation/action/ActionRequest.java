package futago.operation.action;

import java.util.Optional;

/// An operation that the user requests on the cluster.
public sealed interface ActionRequest {
  /// Switch the database over to the peer.
  ///
  /// @param to the target node; empty for the current standby
  record Switchover(Optional<String> to) implements ActionRequest {}

  /// Put a node in standby mode.
  ///
  /// @param node the node name
  record Standby(String node) implements ActionRequest {}

  /// Take a node out of standby mode.
  ///
  /// @param node the node name
  record Online(String node) implements ActionRequest {}

  /// Clear recorded failures and reprobe resources.
  ///
  /// @param resource the resource name; empty for all resources that have failed or are
  ///   unexpectedly stopped
  record Cleanup(Optional<String> resource) implements ActionRequest {}

  /// Enable or disable Pacemaker's maintenance mode.
  ///
  /// @param on whether to enable it
  record Maintenance(boolean on) implements ActionRequest {}

  /// Reconnect DRBD on the nodes where it is StandAlone.
  record Reconnect() implements ActionRequest {}

  /// Release the reserve space of a full data disk, start PostgreSQL, and report what occupies the
  /// disk.
  record MakeRoom() implements ActionRequest {}

  /// Resolve a split brain by discarding what one node has written since the data diverged.
  ///
  /// @param victim the node whose changes are discarded
  /// @param save whether to dump its databases first
  record Repair(String victim, boolean save) implements ActionRequest {
    public Repair(String victim) {
      this(victim, false);
    }
  }

  /// Force a node to serve its own data while its peer, which has or might have newer data, is
  /// offline.
  ///
  /// @param node the node name
  record ServeOldData(String node) implements ActionRequest {}
}
