package futago.operation.action;

import futago.cluster.health.ClientFindings;
import futago.cluster.health.ClusterHealth;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdConnection;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.operation.action.ActionRequest.Cleanup;
import futago.operation.action.ActionRequest.Maintenance;
import futago.operation.action.ActionRequest.MakeRoom;
import futago.operation.action.ActionRequest.Online;
import futago.operation.action.ActionRequest.Reconnect;
import futago.operation.action.ActionRequest.Repair;
import futago.operation.action.ActionRequest.ServeOldData;
import futago.operation.action.ActionRequest.Standby;
import futago.operation.action.ActionRequest.Switchover;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Checks the postconditions of an action against the cluster status, because successful commands
/// alone do not prove that it worked.
///
/// @param groupWillBeOn the node that must be active afterward; empty if any will do
record ActionVerdict(ActionRequest request, Optional<String> groupWillBeOn) {
  /// Returns the unmet postcondition, or empty if the action had its intended effect.
  Optional<Finding> unmetPostcondition(ClusterStatus after) {
    return switch (request) {
      case Reconnect _ -> checkConnected(after);
      case Repair repair ->
          checkRepaired(repair, after)
              .or(() -> elsewhere(after))
              .or(() -> unless(!isDownUnintentionally(after), "cluster.failed.repaired-but-down"));
      case Switchover _, ServeOldData _, MakeRoom _ -> unless(after, _ -> true, "");
      case Standby standby ->
          unless(
              after,
              view -> view.primitives().noneMatch(each -> each.nodes().contains(standby.node())),
              "cluster.failed.still-running",
              standby.node());
      case Online online ->
          unless(
              after,
              view -> view.node(online.node()).filter(node -> !node.standby()).isPresent(),
              "cluster.failed.still-standby",
              online.node());
      case Cleanup _ ->
          unless(
              after,
              view -> view.failedActions().isEmpty() && after.groupOn().isPresent(),
              "cluster.failed.not-clean");
      case Maintenance maintenance ->
          unless(
              after,
              view -> view.maintenanceMode() == maintenance.on(),
              maintenance.on()
                  ? "cluster.failed.no-maintenance"
                  : "cluster.failed.still-maintenance");
    };
  }

  /// Whether Pacemaker, and not the action's own commands, is to start the database.
  boolean leavesStartToPacemaker() {
    return request instanceof Repair && groupWillBeOn.isEmpty();
  }

  /// Whether the action has done its part, and Pacemaker might still start the database.
  boolean isStartPending(ClusterStatus after) {
    return leavesStartToPacemaker()
        && checkConnected(after).isEmpty()
        && isDownUnintentionally(after)
        && after.pacemaker().filter(Preconditions::mayBeStarting).isPresent();
  }

  /// Whether no node runs the database, although the administrator has not stopped it.
  private static boolean isDownUnintentionally(ClusterStatus status) {
    return status.groupOn().isEmpty()
        && status.service().builtByFutago()
        && status.pacemaker().filter(ActionVerdict::shouldRunDatabase).isPresent();
  }

  private static boolean shouldRunDatabase(PacemakerView view) {
    // The states of the nodes are unknown until a DC has been elected.
    boolean mightHaveOnlineNode =
        view.dc().isEmpty()
            || view.nodes().stream().anyMatch(node -> node.condition() == NodeCondition.ONLINE);
    return !view.maintenanceMode()
        && !view.stopping()
        && mightHaveOnlineNode
        && view.service().members().stream()
            .flatMap(view::primitives)
            // Pacemaker also reports a resource as unmanaged after a failed stop.
            .allMatch(member -> !member.wantedStopped() && (member.managed() || member.failed()));
  }

  /// Present if the action should have left a working database, but clients cannot write.
  Optional<Finding> clientFailure(ClusterStatus after) {
    boolean promisesDatabase =
        switch (request) {
          case Switchover _, ServeOldData _, MakeRoom _, Cleanup _, Repair _ -> true;
          case Standby _ -> groupWillBeOn.isPresent();
          case Online _, Maintenance _, Reconnect _ -> false;
        };
    return ClientFindings.ofAccess(after)
        .filter(_ -> promisesDatabase && after.groupOn().isPresent())
        .map(failure -> Finding.of("cluster.failed.no-clients", failure.what(), failure.remedy()));
  }

  /// Checks a postcondition that needs Pacemaker's view, and fails if that view is unavailable.
  private Optional<Finding> unless(
      ClusterStatus after, Predicate<PacemakerView> fine, String key, Object... arguments) {
    return after.pacemaker().isEmpty()
        ? Optional.of(Finding.of("cluster.failed.unseen"))
        : elsewhere(after).or(() -> unless(fine.test(after.pacemaker().get()), key, arguments));
  }

  private Optional<Finding> elsewhere(ClusterStatus after) {
    return groupWillBeOn
        .filter(node -> !after.groupOn().equals(Optional.of(node)))
        .map(node -> Finding.of("cluster.failed.group-elsewhere", node));
  }

  private static Optional<Finding> checkConnected(ClusterStatus after) {
    if (after.splitBrain()) {
      return Optional.of(Finding.of("cluster.failed.split-brain"));
    }
    List<NodeReport> up =
        after.nodes().stream().filter(report -> report.drbd().isPresent()).toList();
    if (up.isEmpty()) {
      return Optional.of(Finding.of("cluster.failed.unseen"));
    }
    // If the peer is offline, waiting for a connection is the best possible state.
    boolean fine =
        up.stream()
            .map(report -> report.drbd().get().connection())
            .allMatch(connection ->
                connection.established()
                    || (up.size() == 1 && connection != DrbdConnection.STAND_ALONE));
    return unless(fine, "cluster.failed.not-connected");
  }

  private static Optional<Finding> checkRepaired(Repair repair, ClusterStatus after) {
    Optional<DrbdDevice> victim = after.report(repair.victim()).flatMap(NodeReport::drbd);
    boolean fine =
        victim
            .filter(
                device -> device.connection().established() && device.disk() == DrbdDisk.UP_TO_DATE)
            .isPresent();
    return unless(fine && !after.splitBrain(), "cluster.failed.not-repaired", repair.victim());
  }

  private static Optional<Finding> unless(boolean fine, String key, Object... arguments) {
    return fine ? Optional.empty() : Optional.of(Finding.of(key, arguments));
  }

  /// Returns a summary of what was done and where the database now runs.
  Message summary(ClusterStatus after) {
    Message where = ClusterHealth.of(after).where();
    return switch (request) {
      case Switchover _ -> Message.of("cluster.done.switchover", where);
      case Standby standby -> Message.of("cluster.done.standby", standby.node(), where);
      case Online online -> Message.of("cluster.done.online", online.node(), where);
      case Cleanup _ -> Message.of("cluster.done.cleanup", where);
      case Maintenance maintenance ->
          Message.of(
              maintenance.on() ? "cluster.done.maintenance" : "cluster.done.maintenance-off",
              where);
      case Reconnect _ -> Message.of("cluster.done.reconnect", where);
      case MakeRoom _ -> Message.of("storage.room.done", where);
      case Repair repair when repair.save() ->
          Message.of(
              "cluster.done.saved",
              Message.of("cluster.done.repair", repair.victim(), where),
              repair.victim(),
              SaveProgram.DIRECTORY);
      case Repair repair -> Message.of("cluster.done.repair", repair.victim(), where);
      case ServeOldData _ -> Message.of("cluster.done.serve", where);
    };
  }
}
