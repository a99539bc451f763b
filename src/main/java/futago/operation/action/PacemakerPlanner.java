package futago.operation.action;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeCondition;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Service;
import futago.command.Action;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Plans a switchover, and the changes of standby mode and maintenance mode. Contacts no node.
record PacemakerPlanner(
    ClusterContext cluster,
    ClusterStatus status,
    Preconditions preconditions,
    ActionCommands commands,
    ActionSteps steps) {
  Proposal switchover(Optional<String> target) {
    Optional<Proposal.Refused> refusal = preconditions.checkSwitchover(target);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    String from = status.groupOn().orElseThrow();
    String to = target.orElse(preconditions.peerOf(from));
    if (to.equals(from)) {
      return new Proposal.NothingToDo(Message.of("cluster.nothing.already-there", to));
    }
    addMove(from, to);
    Service service = preconditions.view().service();
    Message announcement =
        service.builtByFutago()
            ? Message.of("cluster.expect.switchover", from, to)
            : Message.of("cluster.expect.switchover-foreign", from, to, service.group());
    return DiskDifferences.of(status).refusing(steps.propose(announcement, Optional.of(to)));
  }

  private void addMove(String from, String to) {
    PacemakerView view = preconditions.view();
    // In another cluster, the paths of PostgreSQL's programs are unknown.
    if (view.service().builtByFutago()) {
      steps
          .add("checkpoint", from, List.of(commands.checkpoint()))
          .guardedBy(new ReadinessCheck(cluster, commands.programs(), from, to));
    }
    // The move bans the source. If the target fails, the script must survive to lift that ban.
    String mover =
        status.report(from).filter(NodeReport::hasCompleteAnswer).isPresent()
            ? from
            : view.seenFrom();
    steps.add("move", mover, List.of(commands.move(view.service(), to))).readBy(new MoveOutput(to));
  }

  Proposal standby(String name) {
    Optional<Proposal.Refused> refusal =
        preconditions
            .checkKnown(name)
            .or(preconditions::checkQuorate)
            .or(preconditions::checkHasDatabase)
            .or(() -> preconditions.checkMember(name));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    NodeState node = preconditions.node(name);
    if (node.standby()) {
      return new Proposal.NothingToDo(Message.of("cluster.nothing.already-standby", name));
    }
    if (!node.online()) {
      return Proposal.refused("cluster.refused.not-online", name, node.condition().label());
    }
    String peer = preconditions.peerOf(name);
    boolean moves = status.groupOn().equals(Optional.of(name));
    if (moves) {
      Optional<Proposal.Refused> notReady = preconditions.checkFailoverReady(peer);
      if (notReady.isPresent()) {
        return notReady.get();
      }
      // Switch over first: the database could not return to a node that is in standby mode.
      addMove(name, peer);
    }
    addChange("standby", commands.shell().standby(name));
    Proposal.Ready ready =
        moves
            ? steps.propose(
                Message.of("cluster.expect.standby-moves", name, peer), Optional.of(peer))
            : steps
                .propose(Message.of("cluster.expect.standby", name), status.groupOn())
                .harmless();
    return DiskDifferences.of(status).refusing(ready);
  }

  Proposal online(String name) {
    Optional<Proposal.Refused> refusal =
        preconditions
            .checkKnown(name)
            .or(preconditions::checkRunning)
            .or(() -> preconditions.checkMember(name));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    NodeState node = preconditions.node(name);
    if (node.condition() == NodeCondition.ONLINE) {
      return new Proposal.NothingToDo(Message.of("cluster.nothing.already-online", name));
    }
    if (!node.standby()) {
      return Proposal.refused("cluster.refused.not-standby", name, node.condition().label());
    }
    addChange("online", commands.shell().online(name));
    return steps.propose(Message.of("cluster.expect.online", name), Optional.empty());
  }

  Proposal maintenance(boolean on) {
    Optional<Proposal.Refused> refusal = preconditions.checkRunning();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (preconditions.view().maintenanceMode() == on) {
      return new Proposal.NothingToDo(
          Message.of(
              on ? "cluster.nothing.already-maintenance" : "cluster.nothing.no-maintenance"));
    }
    addChange("maintenance", commands.shell().maintenance(on));
    return on
        ? steps.propose(Message.of("cluster.expect.maintenance"), status.groupOn())
        : steps.propose(Message.of("cluster.expect.maintenance-off"), Optional.empty());
  }

  private void addChange(String step, Action command) {
    steps.add(
        step, preconditions.view().seenFrom(), List.of(command, commands.shell().waitUntilIdle()));
  }
}
