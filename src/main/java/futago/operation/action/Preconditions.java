package futago.operation.action;

import futago.cluster.health.PromotionFindings;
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
import futago.platform.ManualCommands;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The precondition checks for cluster actions. A failed check throws {@link
/// ActionRefusedException}.
record Preconditions(ClusterSpec spec, ClusterStatus status) {
  /// Requires that Pacemaker is running and has elected a DC.
  PacemakerView requireRunning() throws ActionRefusedException {
    PacemakerView view =
        status
            .pacemaker()
            .orElseThrow(
                () ->
                    new ActionRefusedException(
                        "cluster.refused.not-running",
                        ManualCommands.of(status.platform()).start()));
    if (view.dc().isEmpty()) {
      throw ActionRefusedException.of(Finding.of("cluster.refused.no-dc"), true);
    }
    return view;
  }

  /// Requires that Pacemaker is running, has quorum and is not in maintenance mode.
  PacemakerView requireQuorate() throws ActionRefusedException {
    PacemakerView view = requireRunning();
    if (!view.quorum()) {
      throw new ActionRefusedException("cluster.refused.no-quorum", view.seenFrom());
    }
    return requireManaging();
  }

  /// Requires that Pacemaker is running and not in maintenance mode. Quorum is not required.
  PacemakerView requireManaging() throws ActionRefusedException {
    PacemakerView view = requireRunning();
    if (view.maintenanceMode()) {
      throw new ActionRefusedException("cluster.refused.maintenance-mode");
    }
    return view;
  }

  /// Returns the state of a node, which must be a cluster member.
  NodeState node(PacemakerView view, String name) throws ActionRefusedException {
    peerOf(name);
    return view.node(name)
        .orElseThrow(
            () ->
                new ActionRefusedException(
                    "cluster.refused.not-a-member",
                    name,
                    ManualCommands.of(status.platform()).start()));
  }

  /// Returns the peer of the named node, which must be in the spec.
  String peerOf(String name) throws ActionRefusedException {
    List<String> names = spec.nodes().stream().map(NodeSpec::name).toList();
    if (!names.contains(name)) {
      throw new ActionRefusedException(
          "cluster.refused.unknown-node", name, String.join(", ", names));
    }
    return names.stream().filter(other -> !other.equals(name)).findFirst().orElseThrow();
  }

  /// Requires that Futago knows which resources would move with the database.
  void requireMovable() throws ActionRefusedException {
    if (!status.service().movable()) {
      throw foreignClusterRefusal();
    }
  }

  /// Returns the refusal for a cluster that Futago did not build and cannot operate without
  /// guessing.
  ActionRefusedException foreignClusterRefusal() {
    Service service = status.service();
    if (!service.hasDatabase()) {
      return new ActionRefusedException("cluster.refused.untold", spec.virtualIp().address());
    }
    if (status.pacemaker().stream().flatMap(view -> view.primitives(service.database())).count()
        > 1) {
      return new ActionRefusedException("cluster.refused.foreign-copies", service.database());
    }
    String top = service.group().isEmpty() ? service.database() : service.group();
    String there =
        status.nodes().stream()
            .map(NodeReport::node)
            .filter(node -> !status.groupOn().equals(Optional.of(node)))
            .findFirst()
            .orElseThrow();
    ManualCommands manual = ManualCommands.of(status.platform());
    return new ActionRefusedException(
        "cluster.refused.foreign", top, manual.move(top, there), manual.undoMove(top));
  }

  /// Returns the node that runs the entire group, and requires that Pacemaker manages every member.
  String requireActiveNode(PacemakerView view) throws ActionRefusedException {
    String unmanaged =
        view.service().members().stream()
            .filter(id -> view.primitives(id).anyMatch(member -> !member.managed()))
            .collect(Collectors.joining(", "));
    if (!unmanaged.isEmpty()) {
      throw new ActionRefusedException("cluster.refused.unmanaged", unmanaged);
    }
    if (status.groupOn().isEmpty() && view.service().group().isEmpty()) {
      throw foreignClusterRefusal();
    }
    return status
        .groupOn()
        .orElseThrow(
            () ->
                ActionRefusedException.of(
                    Finding.of("cluster.refused.group-not-running", view.service().group()),
                    mayBeStarting(view)));
  }

  /// Requires that Pacemaker is not about to start the database on a node that is not yet known.
  void requireSettled() throws ActionRefusedException {
    Optional<PacemakerView> acts =
        status
            .currentView()
            .filter(view -> view.quorum() && !view.maintenanceMode())
            .filter(view -> view.nodes().stream().anyMatch(NodeState::online));
    if (acts.isPresent() && status.groupOn().isEmpty() && mayBeStarting(acts.get())) {
      requireActiveNode(acts.get());
    }
  }

  static boolean mayBeStarting(PacemakerView view) {
    return view.service().members().stream()
        .flatMap(view::primitives)
        .allMatch(
            member ->
                member.managed()
                    && !member.failed()
                    && !member.blocked()
                    && !member.wantedStopped());
  }

  /// Requires that the node could run the group now, with the latest data.
  void requireFailoverReady(PacemakerView view, String name) throws ActionRefusedException {
    requireMovable();
    NodeState node = node(view, name);
    if (node.condition() == NodeCondition.STANDBY) {
      throw new ActionRefusedException("cluster.refused.standby", name, node.condition().label());
    }
    if (node.condition() != NodeCondition.ONLINE) {
      throw ActionRefusedException.of(
          Finding.of("cluster.refused.not-online", name, node.condition().label()),
          mayBeJoining(node));
    }
    if (status.splitBrain()) {
      throw new ActionRefusedException("cluster.refused.split-brain");
    }
    Optional<Finding> configuration = TakeoverFindings.ofConfiguration(status);
    if (configuration.isPresent()) {
      throw new ActionRefusedException(configuration.get());
    }
    Optional<Finding> failedDisk = StorageFindings.failedDisk(name, status);
    if (failedDisk.isPresent()) {
      throw new ActionRefusedException(failedDisk.get());
    }
    if (StaleDataFindings.explains(status) && status.oldData().orElseThrow().node().equals(name)) {
      throw ActionRefusedException.of(StaleDataFindings.ofNode(status), mayConnect());
    }
    Optional<DrbdFenceConstraint> left =
        StaleDataFindings.leftOver(status).filter(fence -> !fence.newestOn().equals(name));
    if (left.isPresent()) {
      throw ActionRefusedException.of(StaleDataFindings.ofLeftOver(left.get()), true);
    }
    List<DrbdDisk> disks = disksOf(name, peerOf(name));
    if (disks.isEmpty()) {
      throw ActionRefusedException.of(
          Finding.of("cluster.refused.drbd-not-connected", name, status.drbdResource()),
          mayConnect());
    }
    for (DrbdDisk disk : disks) {
      if (disk != DrbdDisk.UP_TO_DATE) {
        throw ActionRefusedException.of(
            Finding.of("cluster.refused.disk", name, disk.toString()), true);
      }
    }
    if (view.cannotPromote(name)) {
      // The DRBD resource agent sets the promotion score at its next monitor operation.
      throw ActionRefusedException.of(PromotionFindings.of(name, status), true);
    }
    requireNotBanned(view, name);
  }

  /// A switchover bans the current node. If the target is banned too, the database would stop and
  /// start nowhere.
  private void requireNotBanned(PacemakerView view, String name) throws ActionRefusedException {
    for (FailedAction failure : view.failedActions()) {
      if (failure.node().equals(name)
          && failure.operation().equals("start")
          && view.service().members().contains(failure.resource())) {
        throw new ActionRefusedException("cluster.refused.start-failed", name, failure.resource());
      }
    }
    Optional<String> ban =
        status.evidence().takeover().stream()
            .filter(takeover -> takeover.standby().equals(name) && takeover.isBlocked())
            .flatMap(takeover -> takeover.constraints().stream())
            .findFirst();
    if (ban.isPresent()) {
      throw new ActionRefusedException("health.banned", name, ban.get());
    }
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
        .allMatch(
            report ->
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
