package futago.operation.action;

import futago.cluster.health.PromotionFindings;
import futago.cluster.health.RecordFindings;
import futago.cluster.health.StaleDataFindings;
import futago.cluster.health.StorageFindings;
import futago.cluster.health.TakeoverFindings;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdConnection;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.DrbdFenceConstraint;
import futago.cluster.model.FailedAction;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Service;
import futago.operation.Proposal;
import futago.platform.ManualCommands;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The preconditions of the cluster actions. Each check returns a refusal, or empty if it passes.
record Preconditions(ClusterSpec spec, ClusterStatus status) {
  /// Returns Pacemaker's view, after [#checkRunning] has passed.
  PacemakerView view() {
    return status.pacemaker().orElseThrow();
  }

  /// Returns the state of a node, after [#checkMember] has passed.
  NodeState node(String name) {
    return view().node(name).orElseThrow();
  }

  String peerOf(String name) {
    return names().stream().filter(other -> !other.equals(name)).findFirst().orElseThrow();
  }

  private List<String> names() {
    return spec.nodes().stream().map(NodeSpec::name).toList();
  }

  private static Optional<Proposal.Refused> unless(boolean holds, Proposal.Refused refusal) {
    return holds ? Optional.empty() : Optional.of(refusal);
  }

  /// Checks that the spec has the node.
  Optional<Proposal.Refused> checkKnown(String name) {
    return unless(
        names().contains(name),
        Proposal.refused("cluster.refused.unknown-node", name, String.join(", ", names())));
  }

  /// Checks that Pacemaker is running and has elected a DC.
  Optional<Proposal.Refused> checkRunning() {
    if (status.pacemaker().isEmpty()) {
      return Optional.of(
          Proposal.refused(
              "cluster.refused.not-running", ManualCommands.of(status.platform()).start()));
    }
    return unless(
        view().dc().isPresent(), new Proposal.Refused(Finding.of("cluster.refused.no-dc"), true));
  }

  /// Checks that Pacemaker is running, has quorum and is not in maintenance mode.
  Optional<Proposal.Refused> checkQuorate() {
    return checkRunning()
        .or(() ->
            unless(
                view().quorum(), Proposal.refused("cluster.refused.no-quorum", view().seenFrom())))
        .or(this::checkManaging);
  }

  /// Checks that Pacemaker is running and not in maintenance mode. Quorum is not required.
  Optional<Proposal.Refused> checkManaging() {
    return checkRunning()
        .or(() ->
            unless(
                !view().maintenanceMode(), Proposal.refused("cluster.refused.maintenance-mode")));
  }

  Optional<Proposal.Refused> checkMember(String name) {
    return unless(
        view().node(name).isPresent(),
        Proposal.refused(
            "cluster.refused.not-a-member", name, ManualCommands.of(status.platform()).start()));
  }

  Optional<Proposal.Refused> checkOnline(String name) {
    return checkMember(name)
        .or(() ->
            unless(
                node(name).condition() == NodeCondition.ONLINE,
                Proposal.refused(
                    "cluster.refused.not-online", name, node(name).condition().label())));
  }

  Optional<Proposal.Refused> checkHasDatabase() {
    return view().service().hasDatabase() ? Optional.empty() : Optional.of(foreignClusterRefusal());
  }

  /// Checks that Futago knows which resources would move with the database.
  Optional<Proposal.Refused> checkMovable() {
    return status.service().movable() ? Optional.empty() : Optional.of(foreignClusterRefusal());
  }

  /// Checks that the database runs on the target or could move there. The default is the standby.
  Optional<Proposal.Refused> checkSwitchover(Optional<String> target) {
    Optional<Proposal.Refused> refusal =
        target.flatMap(this::checkKnown).or(this::checkQuorate).or(this::checkActiveNode);
    if (refusal.isPresent() || target.equals(status.groupOn())) {
      return refusal;
    }
    String active = status.groupOn().orElseThrow();
    return checkKnown(active).or(() -> checkFailoverReady(peerOf(active)));
  }

  /// Returns the refusal for a cluster that Futago did not build and cannot operate without
  /// guessing.
  Proposal.Refused foreignClusterRefusal() {
    Service service = status.service();
    if (!service.hasDatabase()) {
      return Proposal.refused("cluster.refused.untold", spec.virtualIp().address());
    }
    if (status.pacemaker().stream().flatMap(view -> view.primitives(service.database())).count()
        > 1) {
      return Proposal.refused("cluster.refused.foreign-copies", service.database());
    }
    String top = service.group().isEmpty() ? service.database() : service.group();
    String there =
        status.nodes().stream()
            .map(NodeReport::node)
            .filter(node -> !status.groupOn().equals(Optional.of(node)))
            .findFirst()
            .orElseThrow();
    ManualCommands manual = ManualCommands.of(status.platform());
    return Proposal.refused(
        "cluster.refused.foreign", top, manual.move(top, there), manual.undoMove(top));
  }

  /// Checks that one node runs the entire group, and that Pacemaker manages every member.
  Optional<Proposal.Refused> checkActiveNode() {
    PacemakerView view = view();
    String unmanaged =
        view.service().members().stream()
            .filter(id -> view.primitives(id).anyMatch(member -> !member.managed()))
            .collect(Collectors.joining(", "));
    if (!unmanaged.isEmpty()) {
      return Optional.of(Proposal.refused("cluster.refused.unmanaged", unmanaged));
    }
    if (status.groupOn().isEmpty() && view.service().group().isEmpty()) {
      return Optional.of(foreignClusterRefusal());
    }
    return unless(
        status.groupOn().isPresent(),
        new Proposal.Refused(
            Finding.of("cluster.refused.group-not-running", view.service().group()),
            mayBeStarting(view)));
  }

  /// Checks that Pacemaker is not about to start the database on a node that is not yet known.
  Optional<Proposal.Refused> checkSettled() {
    Optional<PacemakerView> acts =
        status
            .currentView()
            .filter(view -> view.quorum() && !view.maintenanceMode())
            .filter(view -> view.nodes().stream().anyMatch(NodeState::online));
    if (acts.isPresent() && status.groupOn().isEmpty() && mayBeStarting(acts.get())) {
      return checkActiveNode();
    }
    return Optional.empty();
  }

  static boolean mayBeStarting(PacemakerView view) {
    return view.service().members().stream()
        .flatMap(view::primitives)
        .allMatch(member ->
            member.managed() && !member.failed() && !member.blocked() && !member.wantedStopped());
  }

  /// Checks that the node could run the group now, with the latest data.
  Optional<Proposal.Refused> checkFailoverReady(String name) {
    return checkMovable()
        .or(() -> checkMember(name))
        .or(() -> checkPromotable(name))
        .or(() -> checkNotBanned(name));
  }

  private Optional<Proposal.Refused> checkPromotable(String name) {
    NodeState node = node(name);
    if (node.condition() == NodeCondition.STANDBY) {
      return Optional.of(
          Proposal.refused("cluster.refused.standby", name, node.condition().label()));
    }
    if (node.condition() != NodeCondition.ONLINE) {
      return Optional.of(
          new Proposal.Refused(
              Finding.of("cluster.refused.not-online", name, node.condition().label()),
              mayBeJoining(node)));
    }
    if (status.splitBrain()) {
      return Optional.of(Proposal.refused("cluster.refused.split-brain"));
    }
    Optional<Finding> configuration = TakeoverFindings.ofConfiguration(status);
    if (configuration.isPresent()) {
      return Optional.of(new Proposal.Refused(configuration.get(), false));
    }
    Optional<Finding> failedDisk = StorageFindings.failedDisk(name, status);
    if (failedDisk.isPresent()) {
      return Optional.of(new Proposal.Refused(failedDisk.get(), false));
    }
    if (StaleDataFindings.explains(status) && status.oldData().orElseThrow().node().equals(name)) {
      return Optional.of(new Proposal.Refused(StaleDataFindings.ofNode(status), mayConnect()));
    }
    Optional<DrbdFenceConstraint> left =
        StaleDataFindings.leftOver(status).filter(fence -> !fence.newestOn().equals(name));
    if (left.isPresent()) {
      return Optional.of(new Proposal.Refused(StaleDataFindings.ofLeftOver(left.get()), true));
    }
    List<DrbdDisk> disks = disksOf(name, peerOf(name));
    if (disks.isEmpty()) {
      return Optional.of(
          new Proposal.Refused(
              Finding.of("cluster.refused.drbd-not-connected", name, status.drbdResource()),
              mayConnect()));
    }
    for (DrbdDisk disk : disks) {
      if (disk != DrbdDisk.UP_TO_DATE) {
        return Optional.of(
            new Proposal.Refused(Finding.of("cluster.refused.disk", name, disk.toString()), true));
      }
    }
    if (view().cannotPromote(name)) {
      // The DRBD resource agent sets the promotion score at its next monitor operation.
      return Optional.of(new Proposal.Refused(PromotionFindings.of(name, status), true));
    }
    return RecordFindings.ofStandby(name, status).map(why -> new Proposal.Refused(why, true));
  }

  /// A switchover bans the current node. If the target is banned too, the database would stop and
  /// start nowhere.
  private Optional<Proposal.Refused> checkNotBanned(String name) {
    PacemakerView view = view();
    for (FailedAction failure : view.failedActions()) {
      if (failure.node().equals(name)
          && failure.operation().equals("start")
          && view.service().members().contains(failure.resource())) {
        return Optional.of(
            Proposal.refused("cluster.refused.start-failed", name, failure.resource()));
      }
    }
    Optional<String> ban =
        status.evidence().takeover().stream()
            .filter(takeover -> takeover.standby().equals(name) && takeover.isBlocked())
            .flatMap(takeover -> takeover.constraints().stream())
            .findFirst();
    return ban.map(constraint -> Proposal.refused("health.banned", name, constraint));
  }

  /// Whether the node might be about to join. An offline node that answers over SSH might have just
  /// booted.
  private boolean mayBeJoining(NodeState node) {
    return switch (node.condition()) {
      case PENDING -> true;
      case OFFLINE, UNCLEAN -> status.report(node.name()).filter(NodeReport::answered).isPresent();
      case SHUTTING_DOWN, MAINTENANCE, STANDBY, ONLINE, UNKNOWN -> false;
    };
  }

  /// Whether both nodes are trying to connect, that is, neither is StandAlone.
  private boolean mayConnect() {
    return status.nodes().stream()
        .allMatch(report ->
            report
                .drbd()
                .filter(device -> device.connection() != DrbdConnection.STAND_ALONE)
                .isPresent());
  }

  /// Returns the node's disk state as reported by each connected side. Disconnected sides are
  /// ignored, because a stale disk reports itself as UpToDate.
  private List<DrbdDisk> disksOf(String name, String peer) {
    var disks = new ArrayList<DrbdDisk>();
    status
        .report(name)
        .flatMap(NodeReport::drbd)
        .filter(device -> device.connection().established())
        .ifPresent(device -> disks.add(device.disk()));
    status
        .report(peer)
        .flatMap(NodeReport::drbd)
        .filter(device -> device.connection().established())
        .ifPresent(device -> disks.add(device.peerDisk()));
    return disks;
  }
}
