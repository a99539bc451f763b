package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdConnection;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.DrbdFenceConstraint;
import futago.cluster.model.DrbdRole;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerService;
import futago.cluster.model.PacemakerView;
import futago.command.Action;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.action.ActionRequest.Repair;
import futago.operation.action.TimelineCommands.Replay;
import futago.platform.program.RollbackProgram;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plans the DRBD requests: reconnect and split-brain repair. Both also work while Pacemaker is
/// stopped.
record DrbdPlanner(
    ClusterContext cluster,
    ClusterStatus status,
    Preconditions preconditions,
    ActionCommands commands,
    ActionSteps steps) {
  /// The exit status of `drbdadm` if the kernel rejects a request, such as "unknown connection".
  private static final int REJECTED_BY_KERNEL = 10;

  Proposal reconnect() {
    if (status.splitBrain()) {
      return Proposal.refused("cluster.refused.reconnect-split-brain");
    }
    List<NodeReport> up = status.nodes().stream().filter(each -> each.drbd().isPresent()).toList();
    if (up.isEmpty()) {
      return Proposal.refused("cluster.refused.drbd-down", status.drbdResource());
    }
    if (up.stream().anyMatch(each -> device(each).connection().established())) {
      return new Proposal.NothingToDo(Message.of("cluster.nothing.connected"));
    }
    List<String> standAlone =
        up.stream().filter(DrbdPlanner::standsAlone).map(NodeReport::node).toList();
    if (standAlone.isEmpty()) {
      return Proposal.refused(
          "cluster.refused.waiting", device(up.getFirst()).connection().toString());
    }

    for (String node : standAlone) {
      List<Action> here = new ArrayList<>(List.of(commands.drbdadm("connect")));
      // Wait for the connection only if DRBD is up on both nodes.
      if (node.equals(standAlone.getLast()) && up.size() == 2) {
        here.add(commands.connected());
      }
      steps.add("reconnect", node, here);
    }
    return steps.propose(
        Message.of("cluster.expect.reconnect", String.join(", ", standAlone)), status.groupOn());
  }

  Proposal repair(Repair request) {
    String victim = request.victim();
    String survivor = preconditions.peerOf(victim);
    Optional<Proposal.Refused> unknown =
        preconditions
            .checkKnown(victim)
            .or(() -> checkDevice(victim))
            .or(() -> checkDevice(survivor));
    if (unknown.isPresent()) {
      return unknown.get();
    }
    DrbdDevice lost = device(status.report(victim).orElseThrow());
    DrbdDevice kept = device(status.report(survivor).orElseThrow());
    if (!status.splitBrain()) {
      return new Proposal.NothingToDo(Message.of("cluster.nothing.no-split-brain"));
    }
    if (status.partitioned()) {
      // After the network returns, DRBD can report the split brain before Pacemaker sees the peer.
      return new Proposal.Refused(Finding.of("cluster.refused.partitioned"), true);
    }
    if (request.save() && !status.isManagedWithCorosync()) {
      return Proposal.refused("cluster.refused.save", victim);
    }
    // After a rollback, or by the witness's record, the older copy is Outdated until it is chosen.
    boolean revives =
        (status.hasRollbackConflict() || hasWitness()) && kept.disk() == DrbdDisk.OUTDATED;
    if (!kept.disk().canBeSyncSource() && !revives) {
      return Proposal.refused("cluster.refused.survivor", survivor, kept.disk().toString());
    }
    if (isMerging()) {
      return new Proposal.Refused(Finding.of("cluster.refused.merging"), true);
    }
    // Do not wait if the database is permanently down: the repair might be what lets it start.
    Optional<Proposal.Refused> unsettled =
        lost.role() == DrbdRole.PRIMARY ? preconditions.checkSettled() : Optional.empty();
    boolean moves = runsOn(victim);
    Optional<Proposal.Refused> refusal =
        unsettled.or(() -> moves ? checkMove(victim, survivor) : checkRepairInPlace(victim));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    boolean restarts = !moves && isRunningUnderAgent(survivor);
    if (status.isManagedWithCorosync()) {
      steps.add("keep", survivor, keep(kept, restarts));
    }
    // Lift a DRBD fencing constraint that favors the victim. Before a move, only remove it,
    // because reversing it would itself cause a move. Once the survivor is promoted, DRBD's
    // fence-peer handler bans the victim from promotion.
    fenceFavoring(victim)
        .map(fence -> moves ? fence.remove() : commands.singleNode().allowPromotionOnlyOn(survivor))
        .ifPresent(lift -> steps.add("unfence", preconditions.view().seenFrom(), List.of(lift)));
    if (moves) {
      steps
          .add("move", victim, List.of(commands.move(status.service(), survivor)))
          .readBy(new MoveOutput(survivor));
    }
    addDiscard(request, lost, survivor);
    List<Action> resync = accept(kept);
    resync.addAll(commands.timeline().startBackup());
    steps.add("resync", survivor, resync);
    Message expectation =
        Message.of(
            moves ? "cluster.expect.repair-moves" : "cluster.expect.repair", victim, survivor);
    var announcement = new ArrayList<Message>();
    announcement.add(
        request.save()
            ? Message.of("cluster.expect.save", victim, SaveProgram.DIRECTORY, expectation)
            : expectation);
    if (restarts) {
      announcement.add(Message.of("timeline.expect.restart", survivor));
    }
    Proposal.Ready ready =
        steps.propose(announcement, moves ? Optional.of(survivor) : status.groupOn());
    return status.isManagedWithCorosync()
        ? TimelineOutcome.reportedAfter(ready, cluster, survivor)
        : ready;
  }

  /// Makes the survivor's copy the chosen one. This precedes the discard, because a repair that is
  /// interrupted after that is not repeated.
  private List<Action> keep(DrbdDevice survivor, boolean restarts) {
    // Without this choice, the record's service would mark an older disk as outdated again.
    var here = new ArrayList<Action>(List.of(commands.timeline().choose(Replay.KEEP)));
    if (status.hasRollbackConflict()) {
      if (survivor.disk() == DrbdDisk.OUTDATED) {
        here.add(RollbackProgram.keepCopy());
      }
    } else if (hasWitness() && survivor.role() != DrbdRole.PRIMARY) {
      here.add(commands.ifNotNewest(List.copyOf(commands.singleNode().forceUpToDate())));
    }
    if (restarts) {
      here.add(commands.timeline().restartIfSupported());
    }
    return here;
  }

  private boolean hasWitness() {
    return status.isManagedWithCorosync() && commands.spec().witness().isPresent();
  }

  /// In maintenance mode, Pacemaker would not start the database again.
  private boolean isRunningUnderAgent(String node) {
    return status.isManagedWithCorosync()
        && status.groupOn().equals(Optional.of(node))
        && status.pacemaker().filter(view -> !view.maintenanceMode()).isPresent();
  }

  /// Whether Pacemaker has yet to demote one of two Primary nodes. After a partition, the nodes
  /// first elect a DC, and one of them can still report its earlier view.
  private boolean isMerging() {
    return status.nodes().stream().allMatch(NodeReport::isPrimary)
        && status.pacemaker().filter(view -> !view.maintenanceMode()).isPresent()
        && (status.groupOn().isEmpty() || status.nodes().stream().anyMatch(this::isJoining));
  }

  private boolean isJoining(NodeReport report) {
    return report.pacemaker() == PacemakerService.RUNNING
        && preconditions.view().node(report.node()).filter(NodeState::online).isEmpty();
  }

  private Optional<Proposal.Refused> checkDevice(String node) {
    NodeReport report = status.report(node).orElseThrow();
    if (report.drbd().isPresent()) {
      return Optional.empty();
    }
    Finding why = report.trouble().orElse(Finding.of("cluster.refused.drbd-unseen", node));
    return Optional.of(new Proposal.Refused(why, false));
  }

  /// Adds the steps that discard the victim's changes. DRBD refuses to discard the data of a
  /// Primary or to demote a mounted device, so nothing is lost if the database has started there in
  /// the meantime.
  private void addDiscard(Repair request, DrbdDevice victim, String survivor) {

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
      steps.add("save", request.victim(), here);
      steps.add("receive", survivor, List.of(program.receive()));
      here = new ArrayList<>(List.of(program.confirm()));
    }
    if (status.hasRollbackConflict()) {
      // DRBD's bitmaps lack the forgotten writes, so the entire disk must be copied.
      here.add(RollbackProgram.discardCopy());
      here.add(RollbackProgram.connect());
    } else {
      here.add(commands.drbdadm("connect", "--discard-my-data"));
    }
    steps.add("discard", request.victim(), here);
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

  private Optional<DrbdFenceConstraint> fenceFavoring(String node) {
    return status
        .pacemaker()
        .flatMap(PacemakerView::fence)
        .filter(fence -> fence.newestOn().equals(node));
  }

  /// Futago cannot reverse the fencing constraint of a cluster that it did not build.
  private Optional<Proposal.Refused> checkRepairInPlace(String victim) {
    if (fenceFavoring(victim).isPresent() && !status.service().builtByFutago()) {
      return Optional.of(preconditions.foreignClusterRefusal());
    }
    return status.service().hasDatabase() ? Optional.empty() : preconditions.checkMovable();
  }

  /// Checks that the database can move from the victim to the survivor.
  private Optional<Proposal.Refused> checkMove(String victim, String survivor) {
    Optional<Proposal.Refused> refusal =
        preconditions
            .checkMovable()
            .or(preconditions::checkQuorate)
            .or(preconditions::checkActiveNode);
    if (refusal.isPresent()) {
      return refusal;
    }
    if (!status.groupOn().orElseThrow().equals(victim)) {
      // The group moved between the status replies of the two nodes.
      return Optional.of(
          new Proposal.Refused(
              Finding.of("cluster.refused.group-not-running", status.service().group()), true));
    }
    return preconditions.checkOnline(survivor);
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
