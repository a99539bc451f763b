package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.engine.Guard;
import futago.operation.AddressCheck;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.remote.RemoteException;
import java.util.List;

/// A cluster action as an operation: one step for each node's commands, and a final step that
/// checks the outcome.
///
/// @param outlook what `serve-old-data` has learned about the WAL archive
public record ActionOperation(ActionRequest request, ReplayOutlook outlook) implements Operation {
  public ActionOperation(ActionRequest request) {
    this(request, ReplayOutlook.NOT_ASKED);
  }

  @Override
  public String name() {
    return switch (request) {
      case ActionRequest.Switchover _ -> "switchover";
      case ActionRequest.Standby standby -> "standby " + standby.node();
      case ActionRequest.Online online -> "online " + online.node();
      case ActionRequest.Cleanup _ -> "cleanup";
      case ActionRequest.Maintenance maintenance ->
          maintenance.on() ? "maintenance on" : "maintenance off";
      case ActionRequest.Reconnect _ -> "reconnect";
      case ActionRequest.MakeRoom _ -> "make-room";
      case ActionRequest.Repair repair -> "repair " + repair.victim();
      case ActionRequest.ServeOldData serve -> "serve-old-data " + serve.node();
    };
  }

  @Override
  public Proposal propose(ClusterContext cluster) throws InterruptedException {
    ClusterStatus status = cluster.status();
    Proposal planned;
    try {
      planned = new ActionOperation(request, readOutlook(cluster, status)).propose(cluster, status);
    } catch (RemoteException e) {
      return new Proposal.Refused(new Finding(e.userMessage(), e.remedy()), false);
    }
    Proposal proposal =
        mightStartDatabase() ? new AddressCheck(cluster, status).refusing(planned) : planned;
    List<Guard> guards =
        proposal
            .runnable()
            .map(ready -> ready.plan().steps().getFirst().guards())
            .orElse(List.of());
    for (Guard guard : guards) {
      if (guard instanceof ReadinessCheck check) {
        return check
            .obstacle()
            .<Proposal>map(why -> new Proposal.Refused(why, false))
            .orElse(proposal);
      }
    }
    return proposal;
  }

  private ReplayOutlook readOutlook(ClusterContext cluster, ClusterStatus status)
      throws RemoteException, InterruptedException {
    return request instanceof ActionRequest.ServeOldData serve
            && status.isManagedWithCorosync()
            && status.groupOn().isEmpty()
            && status.report(serve.node()).filter(NodeReport::answered).isPresent()
        ? ReplayOutlook.read(cluster, serve.node())
        : outlook;
  }

  /// Makes the proposal for a status that has been read already. Contacts no node; whether the
  /// target of a switchover is ready is checked when the plan runs.
  public Proposal propose(ClusterContext cluster, ClusterStatus status) {
    var preconditions = new Preconditions(cluster.spec(), status);
    ActionCommands commands = ActionCommands.of(cluster.spec(), status);
    var steps = new ActionSteps(cluster, this, status);
    var pacemaker = new PacemakerPlanner(cluster, status, preconditions, commands, steps);
    var drbd = new DrbdPlanner(cluster, status, preconditions, commands, steps);
    return switch (request) {
      case ActionRequest.Switchover switchover -> pacemaker.switchover(switchover.to());
      case ActionRequest.Standby standby -> pacemaker.standby(standby.node());
      case ActionRequest.Online online -> pacemaker.online(online.node());
      case ActionRequest.Maintenance maintenance -> pacemaker.maintenance(maintenance.on());
      case ActionRequest.Reconnect _ -> drbd.reconnect();
      case ActionRequest.Repair repair -> drbd.repair(repair);
      case ActionRequest.Cleanup cleanup ->
          new CleanupPlanner(status, preconditions, commands, steps).cleanup(cleanup);
      case ActionRequest.MakeRoom _ ->
          new FreeSpacePlanner(status, preconditions, commands, steps).makeRoom();
      case ActionRequest.ServeOldData serve ->
          new ServeOldDataPlanner(cluster, status, preconditions, commands, steps)
              .serve(serve.node(), outlook);
    };
  }

  /// Whether the action can bring up a stopped database, and with it the virtual IP.
  public boolean mightStartDatabase() {
    return switch (request) {
      case ActionRequest.Switchover _, ActionRequest.Standby _ -> false;
      case ActionRequest.Maintenance maintenance -> !maintenance.on();
      case ActionRequest.Online _,
          ActionRequest.Cleanup _,
          ActionRequest.Reconnect _,
          ActionRequest.MakeRoom _,
          ActionRequest.Repair _,
          ActionRequest.ServeOldData _ ->
          true;
    };
  }

  /// Whether the action interrupts clients, ends the redundancy or discards data. The others have
  /// to work on a cluster whose state keeps changing, such as one with a full disk.
  boolean isDisruptive() {
    return switch (request) {
      case ActionRequest.Switchover _,
          ActionRequest.Standby _,
          ActionRequest.Repair _,
          ActionRequest.ServeOldData _ ->
          true;
      case ActionRequest.Online _,
          ActionRequest.Cleanup _,
          ActionRequest.Maintenance _,
          ActionRequest.Reconnect _,
          ActionRequest.MakeRoom _ ->
          false;
    };
  }
}
