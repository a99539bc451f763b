package futago.operation.action;

import futago.cluster.health.StaleDataFindings;
import futago.cluster.health.SurvivorNotServing;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.command.Action;
import futago.operation.action.ActionRequest.ServeOldData;
import futago.operation.action.PlannedAction.Work;
import futago.platform.ManualCommands;
import futago.platform.ResourceNames;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plans `serve-old-data`, which forces a node to serve its data although the peer might have newer
/// data. This is allowed only if the peer is unreachable or has no usable copy.
record ServeOldDataPlanner(
    ClusterStatus status, Preconditions preconditions, ActionCommands commands) {
  PlannedAction serve(ServeOldData request) throws ActionRefusedException {
    String node = request.node();
    String other = preconditions.peerOf(node);
    if (status.groupOn().isPresent()) {
      throw ActionRefusedException.unnecessary(
          Message.of("cluster.nothing.already-there", status.groupOn().get()));
    }
    if (!status.service().builtByFutago()) {
      throw preconditions.foreignClusterRefusal();
    }
    if (status.splitBrain()) {
      throw new ActionRefusedException("cluster.refused.split-brain");
    }
    PacemakerView view = preconditions.requireManaging();
    NodeState state = preconditions.node(view, node);
    if (state.condition() != NodeCondition.ONLINE) {
      throw new ActionRefusedException(
          "cluster.refused.not-online", node, state.condition().label());
    }
    if (status.report(other).filter(report -> report.answered() || report.isSlow()).isPresent()
        && !SurvivorNotServing.hasNoCopy(status, other)) {
      throw new ActionRefusedException(
          "cluster.refused.other-answers",
          node,
          other,
          ManualCommands.of(status.platform()).start());
    }
    String expectation =
        switch (SurvivorNotServing.of(status).map(SurvivorNotServing::data).orElse(null)) {
          case OLD -> "cluster.expect.serve-old";
          case UNKNOWN -> "cluster.expect.serve-unknown";
          case NEWEST -> "cluster.expect.serve-newest";
          case BROKEN -> throw new ActionRefusedException("cluster.refused.no-copy", node, other);
          case null -> throw new ActionRefusedException("cluster.refused.not-old", node);
        };
    return new PlannedAction(
        request,
        Message.of(expectation, node, other, StaleDataFindings.since(status)),
        List.of(new Work("serve", node, work(view, node, other))),
        Optional.of(node));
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
