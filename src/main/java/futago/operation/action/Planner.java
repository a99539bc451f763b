package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.command.Action;
import futago.operation.action.ActionRequest.Cleanup;
import futago.operation.action.ActionRequest.Maintenance;
import futago.operation.action.ActionRequest.MakeRoom;
import futago.operation.action.ActionRequest.Online;
import futago.operation.action.ActionRequest.Reconnect;
import futago.operation.action.ActionRequest.Repair;
import futago.operation.action.ActionRequest.ServeOldData;
import futago.operation.action.ActionRequest.Standby;
import futago.operation.action.ActionRequest.Switchover;
import futago.operation.action.PlannedAction.Work;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plans a request against a cluster status. Contacts no node.
record Planner(ClusterStatus status, Preconditions preconditions, ActionCommands commands) {
  static PlannedAction plan(ClusterSpec spec, ActionRequest request, ClusterStatus status)
      throws ActionRefusedException {
    return new Planner(status, new Preconditions(spec, status), ActionCommands.of(spec, status))
        .plan(request);
  }

  private PlannedAction plan(ActionRequest request) throws ActionRefusedException {
    var drbd = new DrbdPlanner(status, preconditions, commands);
    return switch (request) {
      case Switchover switchover -> switchover(switchover);
      case Standby standby -> standby(standby);
      case Online online -> online(online);
      case Cleanup cleanup -> new CleanupPlanner(status, preconditions, commands).cleanup(cleanup);
      case Maintenance maintenance -> maintenance(maintenance);
      case Reconnect reconnect -> drbd.reconnect(reconnect);
      case MakeRoom room -> new FreeSpacePlanner(status, preconditions, commands).makeRoom(room);
      case Repair repair -> drbd.repair(repair);
      case ServeOldData serve ->
          new ServeOldDataPlanner(status, preconditions, commands).serve(serve);
    };
  }

  private PlannedAction switchover(Switchover request) throws ActionRefusedException {
    if (request.to().isPresent()) {
      preconditions.peerOf(request.to().get());
    }
    PacemakerView view = preconditions.requireQuorate();
    String from = preconditions.requireActiveNode(view);
    String to = request.to().isPresent() ? request.to().get() : preconditions.peerOf(from);
    if (to.equals(from)) {
      throw ActionRefusedException.unnecessary(Message.of("cluster.nothing.already-there", to));
    }
    preconditions.requireFailoverReady(view, to);
    return new PlannedAction(
        request,
        view.service().builtByFutago()
            ? Message.of("cluster.expect.switchover", from, to)
            : Message.of("cluster.expect.switchover-foreign", from, to, view.service().group()),
        move(view, from, to),
        Optional.of(to),
        DiskDifferences.of(status));
  }

  private List<Work> move(PacemakerView view, String from, String to) {
    // The move bans the source. If the target fails, the script must survive to lift that ban.
    String mover =
        status.report(from).filter(NodeReport::hasCompleteAnswer).isPresent()
            ? from
            : view.seenFrom();
    Work move = new Work("move", mover, List.of(commands.move(view.service(), to)));
    if (!view.service().builtByFutago()) {
      // The paths of PostgreSQL's programs are unknown.
      return List.of(move);
    }
    var handover = new PlannedAction.Handover(to, commands.programs());
    return List.of(
        new Work("checkpoint", from, List.of(commands.checkpoint()), Optional.of(handover)), move);
  }

  private PlannedAction standby(Standby request) throws ActionRefusedException {
    String peer = preconditions.peerOf(request.node());
    PacemakerView view = preconditions.requireQuorate();
    if (!view.service().hasDatabase()) {
      throw preconditions.foreignClusterRefusal();
    }
    NodeState node = preconditions.node(view, request.node());
    if (node.standby()) {
      throw ActionRefusedException.unnecessary(
          Message.of("cluster.nothing.already-standby", node.name()));
    }
    if (!node.online()) {
      throw new ActionRefusedException(
          "cluster.refused.not-online", node.name(), node.condition().label());
    }
    boolean moves = status.groupOn().equals(Optional.of(node.name()));
    var work = new ArrayList<Work>();
    if (moves) {
      preconditions.requireFailoverReady(view, peer);
      // Switch over first: the database could not return to a node that is in standby mode.
      work.addAll(move(view, node.name(), peer));
    }
    work.addAll(
        work(
            "standby",
            view,
            commands.shell().standby(node.name()),
            commands.shell().waitUntilIdle()));
    return new PlannedAction(
        request,
        moves
            ? Message.of("cluster.expect.standby-moves", node.name(), peer)
            : Message.of("cluster.expect.standby", node.name()),
        work,
        moves ? Optional.of(peer) : status.groupOn(),
        DiskDifferences.of(status));
  }

  private PlannedAction online(Online request) throws ActionRefusedException {
    preconditions.peerOf(request.node());
    PacemakerView view = preconditions.requireRunning();
    NodeState node = preconditions.node(view, request.node());
    if (node.condition() == NodeCondition.ONLINE) {
      throw ActionRefusedException.unnecessary(
          Message.of("cluster.nothing.already-online", node.name()));
    }
    if (!node.standby()) {
      throw new ActionRefusedException(
          "cluster.refused.not-standby", node.name(), node.condition().label());
    }
    return new PlannedAction(
        request,
        Message.of("cluster.expect.online", node.name()),
        work(
            "online", view, commands.shell().online(node.name()), commands.shell().waitUntilIdle()),
        Optional.empty());
  }

  private PlannedAction maintenance(Maintenance request) throws ActionRefusedException {
    PacemakerView view = preconditions.requireRunning();
    if (view.maintenanceMode() == request.on()) {
      throw ActionRefusedException.unnecessary(
          Message.of(
              request.on()
                  ? "cluster.nothing.already-maintenance"
                  : "cluster.nothing.no-maintenance"));
    }
    return new PlannedAction(
        request,
        Message.of(request.on() ? "cluster.expect.maintenance" : "cluster.expect.maintenance-off"),
        work(
            "maintenance",
            view,
            commands.shell().maintenance(request.on()),
            commands.shell().waitUntilIdle()),
        request.on() ? status.groupOn() : Optional.empty());
  }

  private static List<Work> work(String step, PacemakerView view, Action... commands) {
    return List.of(new Work(step, view.seenFrom(), List.of(commands)));
  }
}
