package futago.operation.action;

import futago.cluster.health.StaleDataFindings;
import futago.cluster.health.SurvivorNotServing;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDisk;
import futago.cluster.model.PacemakerView;
import futago.command.Action;
import futago.command.OnlyIf;
import futago.command.Run;
import futago.command.WaitFor;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.action.TimelineCommands.Replay;
import futago.platform.ManualCommands;
import futago.platform.ResourceNames;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Plans `serve-old-data`, which forces a node to serve its data although the peer might have newer
/// data. This is allowed only if the peer is unreachable or has no usable copy, or if both copies
/// are older than the record on the witness.
record ServeOldDataPlanner(
    ClusterContext cluster,
    ClusterStatus status,
    Preconditions preconditions,
    ActionCommands commands,
    ActionSteps steps) {
  Proposal serve(String node, ReplayOutlook outlook) {
    Optional<Proposal.Refused> unknown = preconditions.checkKnown(node);
    if (unknown.isPresent()) {
      return unknown.get();
    }

    String other = preconditions.peerOf(node);
    if (status.groupOn().isPresent()) {
      return new Proposal.NothingToDo(
          Message.of("cluster.nothing.already-there", status.groupOn().get()));
    }
    if (!status.service().builtByFutago()) {
      return preconditions.foreignClusterRefusal();
    }
    if (status.splitBrain()) {
      return Proposal.refused("cluster.refused.split-brain");
    }
    Optional<Proposal.Refused> refusal =
        preconditions.checkManaging().or(() -> preconditions.checkOnline(node));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (outlook.followsFailure()) {
      // The owner has already chosen this copy, so it no longer counts as stale.
      return propose(outlook.announcement().stream().toList(), node, outlook.replay());
    }
    if (isReachable(other) && !SurvivorNotServing.hasNoCopy(status, other) && !isOutranked()) {
      return Proposal.refused(
          "cluster.refused.other-answers",
          node,
          other,
          ManualCommands.of(status.platform()).start());
    }
    return switch (SurvivorNotServing.of(status).map(SurvivorNotServing::data).orElse(null)) {
      case OLD -> propose("cluster.expect.serve-old", node, outlook);
      case UNKNOWN -> propose("cluster.expect.serve-unknown", node, outlook);
      case NEWEST -> propose("cluster.expect.serve-newest", node, ReplayOutlook.NOT_ASKED);
      case BROKEN -> Proposal.refused("cluster.refused.no-copy", node, other);
      case null -> Proposal.refused("cluster.refused.not-old", node);
    };
  }

  private boolean isReachable(String node) {
    return status.report(node).filter(report -> report.answered() || report.isSlow()).isPresent();
  }

  /// Whether the disks are in sync, and the record on the witness asks for newer data than theirs.
  private boolean isOutranked() {
    return areDisksInSync()
        && SurvivorNotServing.of(status)
            .filter(survivor -> survivor.data() == SurvivorNotServing.Data.OLD)
            .isPresent();
  }

  private boolean areDisksInSync() {
    return status.nodes().stream()
        .allMatch(report ->
            report
                .drbd()
                .filter(device -> device.connection().established())
                .filter(device -> device.disk() == DrbdDisk.UP_TO_DATE)
                .isPresent());
  }

  private Proposal propose(String key, String node, ReplayOutlook outlook) {
    Message effect =
        isOutranked()
            ? Message.of("timeline.expect.outranked", node)
            : Message.of(key, node, preconditions.peerOf(node), StaleDataFindings.since(status));
    return propose(
        Stream.concat(Stream.of(effect), outlook.announcement().stream()).toList(),
        node,
        outlook.replay());
  }

  private Proposal propose(List<Message> announcement, String node, Replay replay) {
    if (!status.isManagedWithCorosync()) {
      List<Action> work = promote(node);
      work.add(commands.databaseStarted(node));
      steps.add("serve", node, work);
      return steps.propose(announcement, Optional.of(node));
    }
    TimelineCommands timeline = commands.timeline();
    // The choice comes first, because Pacemaker can start the database as soon as it has quorum.
    var work = new ArrayList<Action>(List.of(timeline.choose(replay)));
    promote(node).stream().map(this::outlastingReplay).forEach(work::add);
    work.addAll(timeline.awaitReplay());
    work.add(commands.databaseStarted(node));
    work.addAll(timeline.startBackup());
    steps.add("serve", node, work).readBy(new ReplayOutput());
    return TimelineOutcome.reportedAfter(
        steps.propose(announcement, Optional.of(node)), cluster, node);
  }

  private List<Action> promote(String node) {
    PacemakerView view = preconditions.view();
    String other = preconditions.peerOf(node);
    SingleNodeCommands singleNode = commands.singleNode();
    var work = new ArrayList<Action>();
    // Never confirm a peer as powered off if it is reachable and merely has no usable copy.
    if (!isReachable(other)
        && view.primitives(ResourceNames.fenceDevice(other)).findAny().isPresent()) {
      work.add(singleNode.confirmOff(other));
    }
    if (!view.quorum()) {
      singleNode.cancelWaitForAll().ifPresent(work::add);
    }
    work.add(commands.drbdStarted());
    work.add(commands.ifNotNewest(List.copyOf(singleNode.forceUpToDate())));
    // No handler would remove a constraint while DRBD stays connected.
    if (!areDisksInSync()) {
      work.addAll(banPeer(node));
    }
    if (status.isManagedWithCorosync()) {
      // The agent might have refused to start this copy.
      work.addAll(commands.shell().cleanupFailed(ResourceNames.GROUP));
    }
    work.addAll(commands.shell().cleanup(ResourceNames.DRBD_CLONE));
    return work;
  }

  /// The record needs no constraint, but a cluster that 1.0.0 built might not have it yet.
  private List<Action> banPeer(String node) {
    SingleNodeCommands singleNode = commands.singleNode();
    List<Action> ban = List.of(singleNode.raiseAdminEpoch(), singleNode.allowPromotionOnlyOn(node));
    return commands.spec().witness().isEmpty()
        ? ban
        : List.of(
            new OnlyIf(
                Message.of("timeline.if.no-record"),
                Run.script("! " + TimelineCommands.HAS_RECORD),
                ban));
  }

  /// Pacemaker is not idle while the agent replays WAL, which the timeout of "op start" limits.
  private Action outlastingReplay(Action action) {
    return action instanceof WaitFor wait && wait.equals(commands.shell().waitUntilIdle())
        ? new WaitFor(wait.what(), wait.probe(), Duration.ofMinutes(70), wait.pause())
        : action;
  }
}
