package futago.operation.power;

import futago.cluster.health.ClusterHealth;
import futago.cluster.model.ClusterResource;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.AddressCheck;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.platform.ResourceNames;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Starts the cluster software, and waits until the database accepts connections. It also undoes an
/// interrupted [StopCluster]. Pacemaker and DRBD decide which node has the latest data, as they do
/// after a boot.
public final class StartCluster extends PowerOperation {
  /// Whether a run has just started the only node that responds.
  private final boolean isFollowUp;

  public StartCluster() {
    this(false);
  }

  private StartCluster(boolean isFollowUp) {
    this.isFollowUp = isFollowUp;
  }

  @Override
  public String name() {
    return "start";
  }

  @Override
  Proposal plan(ClusterContext cluster, ClusterStatus status, List<NodeServices> nodes)
      throws InterruptedException {
    var steps = new PowerSteps(cluster);
    List<NodeSpec> present = NodeServices.where(nodes, _ -> true);
    List<NodeSpec> silent =
        NodeServices.where(
            nodes,
            each -> each.isEnabled(NodeServices.ALERTS) && !each.isActive(NodeServices.ALERTS));
    List<Step> all = startSoftware(steps, status, nodes);
    if (all.isEmpty() && silent.isEmpty() && obstacle(status).isEmpty()) {
      return new Proposal.NothingToDo(
          Message.of("power.start.nothing", status.groupOn().orElseThrow()));
    }
    Optional<Finding> waiting = waitsForPeer(status);
    if (waiting.isPresent() && (isFollowUp || (all.isEmpty() && silent.isEmpty()))) {
      return new Proposal.Refused(waiting.get(), true);
    }
    if (present.size() == cluster.spec().nodes().size() && cluster.spec().witness().isPresent()) {
      all.add(steps.awaitQuorum());
    }
    if (waiting.isEmpty()) {
      all.add(steps.awaitDatabase(StartCluster::obstacle));
    }
    if (!silent.isEmpty()) {
      all.add(steps.startAlerts(silent));
      all.addAll(steps.startAlertsAfterFailure("start.alerts-anyway", silent));
    }
    var plan =
        new Plan(cluster.spec(), present.getFirst(), List.of(new Stage("start", all)), present);
    String names = present.stream().map(NodeSpec::name).collect(Collectors.joining(", "));
    Proposal.Ready ready =
        waiting.isPresent()
            ? Proposal.ready(plan, List.of(Message.of("power.start.expect.alone", names)))
                .followedBy(() -> Optional.of(new StartCluster(true)))
            : Proposal.ready(plan, List.of(Message.of("power.start.expect", names)))
                .concluding(() -> conclusion(cluster.status()));
    return new AddressCheck(cluster, status)
        .refusing(ready.harmless().advising(List.of(Message.of("power.start.advice"))));
  }

  private static List<Step> startSoftware(
      PowerSteps steps, ClusterStatus status, List<NodeServices> nodes) {
    List<NodeSpec> stopped =
        NodeServices.where(
            nodes,
            each ->
                !each.isActive(NodeServices.PACEMAKER)
                    || (each.isEnabled(NodeServices.QDEVICE)
                        && each.isStopped(NodeServices.QDEVICE)));
    var all = new ArrayList<Step>();
    if (!stopped.isEmpty()) {
      all.add(steps.startServices(stopped));
    }
    if (status.pacemaker().filter(PacemakerView::stopping).isPresent()) {
      all.add(
          steps.allowDatabase(
              NodeServices.where(nodes, each -> each.isActive(NodeServices.PACEMAKER))));
    }
    return all;
  }

  /// Present if a node is off and its peer has no quorum to start the database without it.
  private static Optional<Finding> waitsForPeer(ClusterStatus status) {
    return status.nodes().stream()
        .filter(NodeReport::gone)
        .filter(_ -> status.groupOn().isEmpty())
        .filter(_ -> status.currentView().filter(PacemakerView::quorum).isEmpty())
        .findFirst()
        .map(report -> Finding.of("power.refused.waits-for-peer", report.node()));
  }

  /// Returns what `futago status` says, until clients are served and each running node has joined.
  private static Optional<Proposal.Refused> obstacle(ClusterStatus status) {
    boolean joined =
        status.nodes().stream()
            .filter(NodeReport::answered)
            .allMatch(report ->
                status
                    .currentView()
                    .flatMap(view -> view.node(report.node()))
                    .filter(node -> node.online() && !node.pending())
                    .isPresent());
    if (joined
        && status.groupOn().isPresent()
        && !status.clientAccess().isFailing()
        && !status.splitBrain()) {
      return Optional.empty();
    }
    boolean needsUser =
        status.splitBrain()
            || status
                .currentView()
                .filter(view ->
                    view.maintenanceMode()
                        || view.primitives(ResourceNames.POSTGRESQL)
                            .anyMatch(ClusterResource.Primitive::wantedStopped))
                .isPresent();
    return Optional.of(
        new Proposal.Refused(ClusterHealth.of(status).headline().summary(), !needsUser));
  }

  private static List<Message> conclusion(ClusterStatus status) {
    var lines = new ArrayList<Message>();
    status.groupOn().ifPresent(node -> lines.add(Message.of("power.start.done", node)));
    if (!status.hasFullRedundancy()) {
      lines.add(Message.of("power.start.done.not-redundant"));
    }
    return lines;
  }
}
