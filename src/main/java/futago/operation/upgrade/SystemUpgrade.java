package futago.operation.upgrade;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.PlanningException;
import futago.operation.Proposal;
import futago.operation.TypedConfirmation;
import futago.operation.action.ActionGuards;
import futago.operation.update.NodeRelease;
import futago.operation.update.NodeRelease.Phase;
import futago.operation.update.ReleaseSteps;
import futago.remote.RemoteException;
import futago.spec.PlatformName;
import futago.text.Message;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Takes both nodes and the witness from Debian 12 to 13, and keeps the PostgreSQL version.
///
/// The first run upgrades the standby and moves the database to it. The other node is then still a
/// way back. The second run upgrades that node, and then the witness. What is left follows from
/// markers on the nodes, so the same command finishes an interrupted run.
public record SystemUpgrade(Mode mode) implements Operation {

  /// What to do.
  public enum Mode {
    CHECK,
    UPGRADE,
    /// Moves the database back to the node that still runs Debian 12.
    ROLLBACK
  }

  @Override
  public String name() {
    return mode == Mode.ROLLBACK ? "upgrade --os --rollback" : "upgrade --os";
  }

  @Override
  public Proposal propose(ClusterContext cluster)
      throws PlanningException, RemoteException, InterruptedException {
    ClusterStatus status = cluster.status();
    Optional<Proposal.Refused> downgrade = ActionGuards.againstDowngrade(status);
    if (downgrade.isPresent()) {
      return downgrade.get();
    }

    Optional<Finding> unreachable =
        status.nodes().stream()
            .filter(report -> !report.answered())
            .flatMap(report -> report.trouble().stream())
            .findFirst();
    if (unreachable.isPresent()) {
      return new Proposal.Refused(unreachable.get(), false);
    }
    if (!status.isManagedWithCorosync()
        || !status.platform().equals(Optional.of(PlatformName.DEBIAN_COROSYNC))) {
      return Proposal.refused("release.refused.platform");
    }
    List<NodeRelease> nodes = NodeRelease.read(cluster, status);
    if (nodes.stream().anyMatch(node -> node.is(Phase.UNSUPPORTED))) {
      return Proposal.refused("release.refused.platform");
    }
    Optional<Proposal.Refused> noDatabase = ActionGuards.withoutActiveNode(cluster.spec(), status);
    if (noDatabase.isPresent()) {
      return withoutDatabase(cluster, status, nodes)
          .or(() -> mixedStart(nodes))
          .orElse(noDatabase.get());
    }
    UpgradeSite site = UpgradeSite.read(cluster, status);
    int active = cluster.spec().nodes().indexOf(site.active());
    var planner = new SystemUpgradePlanner(site, nodes.get(active), nodes.get(1 - active));
    return switch (mode) {
      case CHECK -> checked(planner.upgrade());
      case UPGRADE -> planner.upgrade();
      case ROLLBACK -> planner.rollback();
    };
  }

  /// After a power cut, the peer might be waiting for the node that is being upgraded.
  private Optional<Proposal> withoutDatabase(
      ClusterContext cluster, ClusterStatus status, List<NodeRelease> nodes) {
    return nodes.stream()
        .filter(node -> mode == Mode.UPGRADE && node.isUnderWay())
        .filter(_ -> !ActionGuards.expectsDatabase(status))
        .findFirst()
        .map(node -> {
          NodeRelease peer = nodes.get(1 - nodes.indexOf(node));
          List<Step> steps = new ReleaseSteps(cluster, status).upgrade(node, peer);
          return Proposal.ready(
                  new Plan(cluster.spec(), peer.node(), List.of(new Stage("upgrade", steps))),
                  List.of(Message.of("release.announce.resume", node.name())))
              .confirmedByTyping(TypedConfirmation.ofCluster(cluster.spec()))
              .concluding(() -> List.of(Message.of("release.done.resumed", node.name())))
              .advising(List.of(Message.of("release.advice")));
        });
  }

  /// If both nodes restart, the older Pacemaker can become the coordinator, and it rejects a
  /// configuration that the newer one has written. A failover looks the same for a moment.
  private static Optional<Proposal> mixedStart(List<NodeRelease> nodes) {
    List<NodeRelease> byPhase =
        nodes.stream().sorted(Comparator.comparing(NodeRelease::phase)).toList();
    NodeRelease older = byPhase.getFirst();
    NodeRelease newer = byPhase.getLast();
    return older.is(Phase.OLD) && newer.is(Phase.NEW)
        ? Optional.of(
            new Proposal.Refused(
                Finding.of("release.refused.mixed-start", older.name(), newer.name()), true))
        : Optional.empty();
  }

  private static Proposal checked(Proposal proposal) {
    return proposal instanceof Proposal.Ready ready
        ? new Proposal.NothingToDo(
            ready.announcement().stream()
                .reduce(
                    Message.of("release.check.passed"),
                    (above, below) -> Message.of("updates.lines", above, below)))
        : proposal;
  }
}
