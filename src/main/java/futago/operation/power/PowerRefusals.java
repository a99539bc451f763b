package futago.operation.power;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.operation.Proposal;
import futago.platform.ManualCommands;
import futago.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The reasons against stopping or starting a cluster. A stop might be running on battery power, so
/// a lack of redundancy is no reason. Contacts no node.
record PowerRefusals(ClusterStatus status) {
  /// Returns why the nodes cannot even be inspected. A node at whose address nothing responds is
  /// taken to be off, but one that rejects the login might be running the database.
  Optional<Proposal.Refused> ofAccess() {
    for (NodeReport report : status.nodes()) {
      if (report.trouble().isPresent() && !(report.gone() && status.anyNodeAnswered())) {
        // Repeating a rejected login could lock the account.
        boolean retryable = report.gone() || report.isSlow() || report.answered();
        return Optional.of(new Proposal.Refused(report.trouble().get(), retryable));
      }
    }
    return status
        .platform()
        .filter(platform -> !platform.hasCorosync())
        .map(_ -> ManualCommands.of(status.platform()))
        .map(manual -> Proposal.refused("power.refused.heartbeat", manual.stop(), manual.start()));
  }

  /// Returns a refusal if a node is not part of a cluster that Futago built.
  Optional<Proposal.Refused> ofHosts(List<NodeServices> nodes) {
    return nodes.stream()
        .filter(each -> !each.isBuilt())
        .findFirst()
        .map(each -> Proposal.refused("power.refused.not-built", each.node().name()));
  }

  /// Returns why stopping Pacemaker would not stop everything, or would cause a failover.
  Optional<Proposal.Refused> ofStopping(List<NodeServices> nodes) {
    if (status.splitBrain()) {
      return Optional.of(Proposal.refused("power.refused.split-brain", manualStop()));
    }
    List<String> running =
        NodeServices.where(nodes, each -> !each.isStopped(NodeServices.PACEMAKER)).stream()
            .map(NodeSpec::name)
            .toList();
    Optional<Proposal.Refused> strayDrbd =
        drbdIsUp(node -> !running.contains(node)).map(why -> new Proposal.Refused(why, false));
    if (strayDrbd.isPresent() || running.isEmpty()) {
      return strayDrbd;
    }
    return status.currentView().isEmpty()
        ? retryable(Finding.of("cluster.refused.no-dc"))
        : ofView(status.currentView().get(), running);
  }

  private Optional<Proposal.Refused> ofView(PacemakerView view, List<String> running) {
    if (view.maintenanceMode()) {
      return Optional.of(Proposal.refused("cluster.refused.maintenance-mode"));
    }
    for (NodeState node : view.nodes()) {
      boolean answered = status.report(node.name()).filter(NodeReport::answered).isPresent();
      if (node.online() && !answered) {
        return retryable(Finding.of("power.refused.silent-member", node.name()));
      }
      // Pacemaker would not finish its shutdown before it has fenced that node.
      if (node.unclean() && view.quorum()) {
        return retryable(Finding.of("power.refused.not-fenced", node.name()));
      }
      if (running.contains(node.name()) && (!node.online() || node.pending())) {
        return retryable(Finding.of("power.refused.outsider", node.name(), manualStop()));
      }
    }
    return view.primitives()
        .filter(resource -> !resource.managed() && !resource.nodes().isEmpty())
        .findFirst()
        .map(resource -> Proposal.refused("power.refused.unmanaged", resource.id()));
  }

  /// Returns a finding unless these nodes report that DRBD is down, and with it the database.
  Optional<Finding> ofLeftovers(List<NodeSpec> nodes) {
    return nodes.stream()
        .flatMap(node -> status.report(node.name()).flatMap(NodeReport::trouble).stream())
        .findFirst()
        .or(() -> drbdIsUp(_ -> true));
  }

  private Optional<Finding> drbdIsUp(Predicate<String> among) {
    return status.nodes().stream()
        .filter(report -> report.drbd().isPresent() && among.test(report.node()))
        .findFirst()
        .map(report -> Finding.of("power.refused.stray-drbd", report.node()));
  }

  private String manualStop() {
    return ManualCommands.of(status.platform()).stop();
  }

  private static Optional<Proposal.Refused> retryable(Finding why) {
    return Optional.of(new Proposal.Refused(why, true));
  }
}
