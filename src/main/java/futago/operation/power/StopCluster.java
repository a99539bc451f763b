package futago.operation.power;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.NodeReport;
import futago.cluster.model.PacemakerView;
import futago.engine.Plan;
import futago.engine.Stage;
import futago.engine.Step;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.action.DiskDifferences;
import futago.platform.OsRelease;
import futago.spec.NodeSpec;
import futago.spec.PlatformName;
import futago.stage.alert.WitnessAlerts;
import futago.text.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Stops the database without a failover, and then the cluster software on both nodes.
///
/// The database stops while DRBD is still connected. Neither disk then misses a write, and DRBD has
/// no reason to fence its peer.
public final class StopCluster extends PowerOperation {
  /// Whether to power the nodes off afterward.
  private final boolean powerOff;

  public StopCluster(boolean powerOff) {
    this.powerOff = powerOff;
  }

  @Override
  public String name() {
    return "stop";
  }

  @Override
  Proposal plan(ClusterContext cluster, ClusterStatus status, List<NodeServices> responding) {
    List<NodeServices> nodes = inStopOrder(responding, status);
    Optional<Proposal.Refused> refusal = new PowerRefusals(status).ofStopping(nodes);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    List<NodeSpec> present =
        cluster.spec().nodes().stream()
            .filter(NodeServices.where(nodes, _ -> true)::contains)
            .toList();
    String names = present.stream().map(NodeSpec::name).collect(Collectors.joining(", "));
    List<Step> steps = steps(new PowerSteps(cluster), status, nodes);
    if (steps.isEmpty()) {
      return new Proposal.NothingToDo(
          absentNode(status)
              .map(absent -> Message.of("power.stop.nothing.absent", names, absent))
              .orElse(Message.of("power.stop.nothing", names)));
    }
    var plan =
        new Plan(
            cluster.spec(), nodes.getLast().node(), List.of(new Stage("stop", steps)), present);
    Proposal.Ready ready =
        Proposal.ready(
                plan,
                List.of(
                    Message.of("power.stop.expect", names),
                    Message.of(powerOff ? "power.stop.expect.off" : "power.stop.expect.on")))
            .concluding(() -> conclusion(status, names))
            .advising(List.of(Message.of("power.stop.advice")));
    return warning(status).map(ready::warning).orElse(ready);
  }

  /// The active node stops last. During a system upgrade, the older release does: it could not
  /// rejoin once the newer Pacemaker had taken over the configuration.
  private static List<NodeServices> inStopOrder(List<NodeServices> nodes, ClusterStatus status) {
    Function<NodeServices, Optional<NodeReport>> report = each -> status.report(each.node().name());
    Comparator<NodeServices> byRelease =
        Comparator.comparing(each ->
            report.apply(each).flatMap(NodeReport::system).map(OsRelease::versionId).orElse(""));
    Comparator<NodeServices> activeLast =
        Comparator.comparing(NodeServices::node, activeLast(status));
    boolean isDebian = status.platform().equals(Optional.of(PlatformName.DEBIAN_COROSYNC));
    return nodes.stream()
        .sorted(isDebian ? byRelease.reversed().thenComparing(activeLast) : activeLast)
        .toList();
  }

  private static Comparator<NodeSpec> activeLast(ClusterStatus status) {
    return Comparator.comparing(
        node -> status.report(node.name()).filter(NodeReport::isPrimary).isPresent());
  }

  private List<Step> steps(PowerSteps steps, ClusterStatus status, List<NodeServices> nodes) {
    List<NodeSpec> alerting =
        NodeServices.where(nodes, each -> !each.isStopped(NodeServices.ALERTS));
    List<NodeSpec> members =
        NodeServices.where(nodes, each -> !each.isStopped(NodeServices.PACEMAKER));
    var all = new ArrayList<Step>();
    if (!alerting.isEmpty()) {
      all.add(steps.stopAlerts(alerting));
    }
    // Without quorum, the node's configuration must not overtake its peer's. Pacemaker's own stop
    // ends a database that still runs.
    if (!members.isEmpty() && status.currentView().filter(PacemakerView::quorum).isPresent()) {
      all.add(steps.stopDatabase(members.stream().sorted(activeLast(status)).toList()));
    }
    if (areDisksEqual(status)) {
      all.add(steps.verifyDisks(nodes.getLast().node()));
    }
    members.forEach(node -> all.add(steps.stopPacemaker(node)));
    if (!members.isEmpty()
        || !nodes.stream().allMatch(each -> each.isStopped(NodeServices.COROSYNC))) {
      all.add(steps.stopCorosync(nodes));
    }
    if ((powerOff || !all.isEmpty()) && WitnessAlerts.areUsedBy(steps.cluster().spec())) {
      all.add(steps.tellWitness());
    }
    if (powerOff) {
      all.add(steps.powerOff());
    }
    all.addAll(steps.startAlertsAfterFailure("stop.alerts-again", alerting));
    return all;
  }

  private static boolean areDisksEqual(ClusterStatus status) {
    return !DiskDifferences.of(status).exist()
        && status.nodes().stream()
            .allMatch(report -> report.drbd().filter(DrbdDevice::isSameOnBoth).isPresent());
  }

  private static Optional<String> absentNode(ClusterStatus status) {
    return status.nodes().stream().filter(NodeReport::gone).map(NodeReport::node).findFirst();
  }

  private static Optional<Message> warning(ClusterStatus status) {
    Optional<String> absent = absentNode(status);
    if (absent.isPresent()) {
      return Optional.of(Message.of("power.stop.warning.absent", absent.get()));
    }
    if (DiskDifferences.of(status).exist()) {
      return Optional.of(Message.of("power.stop.warning.differences"));
    }
    boolean replicates = status.nodes().stream().anyMatch(report -> report.drbd().isPresent());
    return Optional.of(Message.of("power.stop.warning.behind"))
        .filter(_ -> replicates && !areDisksEqual(status));
  }

  private List<Message> conclusion(ClusterStatus before, String names) {
    return List.of(
        Message.of(areDisksEqual(before) ? "power.stop.done.equal" : "power.stop.done", names),
        Message.of(powerOff ? "power.stop.next.off" : "power.stop.next.on"));
  }
}
