package futago.operation.action;

import futago.cluster.health.StaleDataFindings;
import futago.cluster.health.SurvivorNotServing;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.PacemakerView;
import futago.command.Action;
import futago.operation.Proposal;
import futago.platform.ManualCommands;
import futago.platform.ResourceNames;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plans `serve-old-data`, which forces a node to serve its data although the peer might have newer
/// data. This is allowed only if the peer is unreachable or has no usable copy.
record ServeOldDataPlanner(
    ClusterStatus status, Preconditions preconditions, ActionCommands commands, ActionSteps steps) {
  Proposal serve(String node) {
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
    if (status.report(other).filter(report -> report.answered() || report.isSlow()).isPresent()
        && !SurvivorNotServing.hasNoCopy(status, other)) {
      return Proposal.refused(
          "cluster.refused.other-answers",
          node,
          other,
          ManualCommands.of(status.platform()).start());
    }
    return switch (SurvivorNotServing.of(status).map(SurvivorNotServing::data).orElse(null)) {
      case OLD -> propose("cluster.expect.serve-old", node, other);
      case UNKNOWN -> propose("cluster.expect.serve-unknown", node, other);
      case NEWEST -> propose("cluster.expect.serve-newest", node, other);
      case BROKEN -> Proposal.refused("cluster.refused.no-copy", node, other);
      case null -> Proposal.refused("cluster.refused.not-old", node);
    };
  }

  private Proposal propose(String announcement, String node, String other) {
    steps.add("serve", node, work(preconditions.view(), node, other));
    return steps.propose(
        Message.of(announcement, node, other, StaleDataFindings.since(status)), Optional.of(node));
  }

  private List<Action> work(PacemakerView view, String node, String other) {
    SingleNodeCommands singleNode = commands.singleNode();
    var work = new ArrayList<Action>();
    // Never confirm a peer as powered off if it is reachable and merely has no usable copy.
    boolean unreachable =
        status.report(other).filter(report -> report.answered() || report.isSlow()).isEmpty();
    if (unreachable && view.primitives(ResourceNames.fenceDevice(other)).findAny().isPresent()) {
      work.add(singleNode.confirmOff(other));
    }
    if (!view.quorum()) {
      singleNode.cancelWaitForAll().ifPresent(work::add);
    }
    work.add(commands.drbdStarted());
    work.add(commands.ifNotNewest(List.copyOf(singleNode.forceUpToDate())));
    work.add(singleNode.raiseAdminEpoch());
    work.add(singleNode.allowPromotionOnlyOn(node));
    work.addAll(commands.shell().cleanup(ResourceNames.DRBD_CLONE));
    work.add(commands.databaseStarted(node));
    return work;
  }
}
