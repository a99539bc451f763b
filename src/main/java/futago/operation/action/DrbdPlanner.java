package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdConnection;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.DrbdRole;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.command.Action;
import futago.operation.action.ActionRequest.Reconnect;
import futago.operation.action.ActionRequest.Repair;
import futago.operation.action.PlannedAction.Work;
import futago.platform.program.RollbackProgram;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plans the DRBD requests: reconnect and split-brain repair. Both also work while Pacemaker is
/// stopped.
record DrbdPlanner(ClusterStatus status, Preconditions preconditions, ActionCommands commands) {
  /// The exit status of `drbdadm` if the kernel rejects a request, such as "unknown connection".
  private static final int REJECTED_BY_KERNEL = 10;

  PlannedAction reconnect(Reconnect request) throws ActionRefusedException {
    if (status.splitBrain()) {
      throw new ActionRefusedException("cluster.refused.reconnect-split-brain");
    }
    List<NodeReport> up = status.nodes().stream().filter(each -> each.drbd().isPresent()).toList();
    if (up.isEmpty()) {
      throw new ActionRefusedException("cluster.refused.drbd-down", status.drbdResource());
    }
    if (up.stream().anyMatch(each -> device(each).connection().established())) {
      throw ActionRefusedException.unnecessary(Message.of("cluster.nothing.connected"));
    }
    List<String> standAlone =
        up.stream().filter(DrbdPlanner::standsAlone).map(NodeReport::node).toList();
    if (standAlone.isEmpty()) {
      throw new ActionRefusedException(
          "cluster.refused.waiting", device(up.getFirst()).connection().toString());
    }
    var work = new ArrayList<Work>();
    for (String node : standAlone) {
      List<Action> here = new ArrayList<>(List.of(commands.drbdadm("connect")));
      // Wait for the connection only if DRBD is up on both nodes.
      if (node.equals(standAlone.getLast()) && up.size() == 2) {
        here.add(commands.connected());
      }
      work.add(new Work("reconnect", node, here));
    }
    return new PlannedAction(
        request,
        Message.of("cluster.expect.reconnect", String.join(", ", standAlone)),
        work,
        status.groupOn());
  }

  PlannedAction repair(Repair request) throws ActionRefusedException {
    String victim = request.victim();
    String survivor = preconditions.peerOf(victim);
    DrbdDevice lost = known(victim);
    DrbdDevice kept = known(survivor);
    if (!status.splitBrain()) {
      throw ActionRefusedException.unnecessary(Message.of("cluster.nothing.no-split-brain"));
    }
    if (status.partitioned()) {
      throw new ActionRefusedException("cluster.refused.partitioned");
    }
    if (request.save() && !status.isManagedWithCorosync()) {
      throw new ActionRefusedException("cluster.refused.save", victim);
    }
    // In a rollback conflict, the older copy is Outdated until the owner chooses it.
    boolean revives = status.hasRollbackConflict() && kept.disk() == DrbdDisk.OUTDATED;
    if (!kept.disk().canBeSyncSource() && !revives) {
      throw new ActionRefusedException(
          "cluster.refused.survivor", survivor, kept.disk().toString());
    }
    if (status.groupOn().isEmpty()
        && status.nodes().stream().allMatch(NodeReport::isPrimary)
        && status.currentView().filter(view -> !view.maintenanceMode()).isPresent()) {
      throw ActionRefusedException.of(Finding.of("cluster.refused.merging"), true);
    }
    // Do not wait if the database is permanently down: the repair might be what lets it start.
    if (lost.role() == DrbdRole.PRIMARY) {
      preconditions.requireSettled();
    }
    boolean moves = runsOn(victim);
    if (moves || !status.service().hasDatabase()) {
      preconditions.requireMovable();
    }
    var work = new ArrayList<Work>();
    for (PacemakerView view : status.pacemaker().stream().toList()) {
      // Lift a DRBD fencing constraint that favors the victim. Before a move, only remove it,
      // because reversing it would itself cause a move. Once the survivor is promoted, DRBD's
      // fence-peer handler bans the victim from promotion.
      view.fence()
          .filter(fence -> fence.newestOn().equals(victim))
          .map(
              fence ->
                  moves ? fence.remove() : commands.singleNode().allowPromotionOnlyOn(survivor))
          .ifPresent(lift -> work.add(new Work("unfence", view.seenFrom(), List.of(lift))));
    }
    if (!moves && !work.isEmpty() && !status.service().builtByFutago()) {
      throw preconditions.foreignClusterRefusal();
    }
    if (revives) {
      work.addFirst(new Work("keep", survivor, List.of(RollbackProgram.keepCopy())));
    }
    if (moves) {
      requireMovable(victim, survivor);
      work.add(new Work("move", victim, List.of(commands.move(status.service(), survivor))));
    }
    work.addAll(discard(request, lost, survivor));
    work.add(new Work("resync", survivor, accept(kept)));
    Message expectation =
        Message.of(
            moves ? "cluster.expect.repair-moves" : "cluster.expect.repair", victim, survivor);
    return new PlannedAction(
        request,
        request.save()
            ? Message.of("cluster.expect.save", victim, SaveProgram.DIRECTORY, expectation)
            : expectation,
        work,
        moves ? Optional.of(survivor) : status.groupOn());
  }

  private DrbdDevice known(String node) throws ActionRefusedException {
    NodeReport report = status.report(node).orElseThrow();
    if (report.drbd().isEmpty()) {
      throw report
          .trouble()
          .map(ActionRefusedException::new)
          .orElseGet(() -> new ActionRefusedException("cluster.refused.drbd-unseen", node));
    }
    return device(report);
  }

  /// Returns the commands that discard the victim's changes. DRBD refuses to discard the data of a
  /// Primary or to demote a mounted device, so nothing is lost if the database has started there in
  /// the meantime.
  private List<Work> discard(Repair request, DrbdDevice victim, String survivor) {
    var work = new ArrayList<Work>();
    var here = new ArrayList<Action>();
    if (victim.connection() != DrbdConnection.STAND_ALONE) {
      // Soon after the network returns, DRBD detects the split brain and disconnects by itself. If
      // the connection is still configured, the connect below fails.
      here.add(commands.drbdadm("disconnect").alsoSucceedingWith(REJECTED_BY_KERNEL));
    }
    here.add(commands.drbdadm("secondary"));
    if (request.save()) {
      NodeSpec node =
          commands.spec().nodes().stream()
              .filter(each -> each.name().equals(request.victim()))
              .findFirst()
              .orElseThrow();
      var program = new SaveProgram(commands.spec(), commands.programs(), node);
      here.add(program.save());
      work.add(new Work("save", request.victim(), here));
      work.add(new Work("receive", survivor, List.of(program.receive())));
      here = new ArrayList<>(List.of(program.confirm()));
    }
    if (status.hasRollbackConflict()) {
      // DRBD's bitmaps lack the forgotten writes, so the entire disk must be copied.
      here.add(RollbackProgram.discardCopy());
      here.add(RollbackProgram.connect());
    } else {
      here.add(commands.drbdadm("connect", "--discard-my-data"));
    }
    work.add(new Work("discard", request.victim(), here));
    return work;
  }

  private List<Action> accept(DrbdDevice survivor) {
    var here = new ArrayList<Action>();
    if (status.hasRollbackConflict()) {
      here.add(RollbackProgram.connect());
    } else if (survivor.connection() == DrbdConnection.STAND_ALONE) {
      here.add(commands.drbdadm("connect"));
    } else {
      here.add(commands.connectIfStandAlone());
    }
    here.add(commands.connected());
    here.add(commands.resynced());
    return here;
  }

  /// Refuses unless the database can move from the victim to the survivor.
  private void requireMovable(String victim, String survivor) throws ActionRefusedException {
    PacemakerView view = preconditions.requireQuorate();
    if (!preconditions.requireActiveNode(view).equals(victim)) {
      // The group moved between the status replies of the two nodes.
      throw ActionRefusedException.of(
          Finding.of("cluster.refused.group-not-running", view.service().group()), true);
    }
    NodeState node = preconditions.node(view, survivor);
    if (node.condition() != NodeCondition.ONLINE) {
      throw new ActionRefusedException(
          "cluster.refused.not-online", survivor, node.condition().label());
    }
  }

  /// Whether any resource of the database group runs on the node.
  private boolean runsOn(String node) {
    return status.pacemaker().stream()
        .flatMap(view -> view.service().members().stream().flatMap(view::primitives))
        .flatMap(member -> member.nodes().stream())
        .anyMatch(node::equals);
  }

  private static boolean standsAlone(NodeReport report) {
    return device(report).connection() == DrbdConnection.STAND_ALONE;
  }

  private static DrbdDevice device(NodeReport report) {
    return report.drbd().orElseThrow();
  }
}
