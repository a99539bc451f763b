package futago.cluster.health;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClusterResource.Primitive;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.FailedAction;
import futago.cluster.model.Finding;
import futago.cluster.model.MoveConstraint;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerService;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Role;
import futago.cluster.model.Service;
import futago.cluster.model.Topic;
import futago.platform.ManualCommands;
import futago.platform.ResourceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Collects the findings about a cluster, most severe first.
public final class Findings {
  private Findings() {}

  /// Returns all findings; empty for a healthy two-node cluster.
  public static List<Finding> of(ClusterStatus status) {
    if (PlannedStop.isComplete(status)) {
      return PlannedStop.of(status).stream().toList();
    }
    var findings = new ArrayList<Finding>();
    ManualCommands commands = ManualCommands.of(status.platform());
    if (status.splitBrain() && !status.hasRollbackConflict()) {
      findings.add(
          Finding.of("cluster.finding.split-brain", status.drbdResource())
              .about(Topic.SPLIT_BRAIN)
              .withStep(NextStep.COMPARE));
    }
    findings.addAll(RollbackFindings.ofObstacles(status));
    if (status.partitioned()) {
      List<String> nodes = status.nodes().stream().map(NodeReport::node).toList();
      String check = commands.showLinks(nodes);
      findings.add(
          status
              .isolatedNode()
              .map(node ->
                  Finding.of(
                          "cluster.finding.isolated",
                          node,
                          TransientState.peerOf(node, status),
                          check)
                      .about(Topic.NODE, node))
              .orElseGet(() -> Finding.of("cluster.finding.partitioned", check).about(Topic.NODE)));
    }
    PlannedStop.of(status).ifPresent(findings::add);
    findings.addAll(StorageFindings.ofFaults(status));
    findings.addAll(GuardFindings.ofLostClients(status));
    // If Pacemaker or futago-guard has detected the outage, their findings are more specific.
    ClientFindings.ofAccess(status)
        .filter(_ -> !hasDatabaseFailed(status))
        .filter(_ ->
            status
                .groupOn()
                .filter(node -> !GuardFindings.hasLostClients(node, status))
                .isPresent())
        .ifPresent(findings::add);
    TakeoverFindings.ofNodeNames(status).ifPresent(findings::add);
    Optional<SurvivorNotServing> left = SurvivorNotServing.of(status);
    left.ifPresent(each -> findings.add(each.finding(status)));
    SurvivorNotServing.startingAlone(status).ifPresent(findings::add);
    for (NodeReport report : status.nodes()) {
      report
          .trouble()
          .filter(_ -> !isOff(report, status))
          .map(
              trouble -> report.isSlow() ? trouble.about(Topic.MONITORING, report.node()) : trouble)
          .ifPresent(findings::add);
      switch (report.pacemaker()) {
        case NOT_RUNNING ->
            findings.add(
                Finding.of(
                        Finding.Kind.TRANSITIONAL,
                        "cluster.finding.not-running",
                        report.node(),
                        commands.start())
                    .about(Topic.NODE, report.node()));
        case NOT_INSTALLED ->
            findings.add(
                Finding.of(
                        Finding.Kind.NOT_INSTALLED, "cluster.finding.not-installed", report.node())
                    .about(Topic.NODE, report.node())
                    .withStep(NextStep.APPLY));
        case RUNNING, UNKNOWN -> {}
      }
    }
    status.pacemaker().ifPresent(view -> ofView(status, view, commands, findings));
    if (!status.virtualIp().equals(status.virtualIpInSpec())) {
      findings.add(
          Finding.of(
              "cluster.finding.virtual-ip",
              status.virtualIp(),
              status.virtualIpInSpec(),
              status.service().address()));
    }
    LinkHealth.finding(status).ifPresent(findings::add);
    findings.addAll(RollbackFindings.ofResynchronization(status));
    findings.addAll(StaleDataFindings.of(status));
    findings.addAll(DrbdFindings.of(status));
    findings.addAll(RecordFindings.of(status));
    findings.addAll(TakeoverFindings.of(status));
    ClientFindings.warnings(status)
        .filter(warning -> !RollbackFindings.isObstacle(warning))
        .forEach(warning -> findings.add(warning.finding()));
    findings.addAll(StorageFindings.ofRisks(status));
    findings.addAll(GuardFindings.ofMonitoring(status));
    findings.addAll(ClientFindings.ofMonitoring(status));
    ClientFindings.ofMissingChecks(status).ifPresent(findings::add);
    TakeoverFindings.ofMissingAnswer(status).ifPresent(findings::add);
    return List.copyOf(findings);
  }

  private static boolean hasDatabaseFailed(ClusterStatus status) {
    return status.clientAccess() == ClientAccess.DOWN
        && status.currentView().stream()
            .flatMap(view -> view.failedActions().stream())
            .anyMatch(failed -> failed.resource().equals(status.service().database()));
  }

  /// The finding that one of Futago's services is not running, which `apply` starts again.
  static Finding ofStoppedService(String key, String node) {
    return Finding.of(key, node).about(Topic.MONITORING, node).withStep(NextStep.APPLY);
  }

  /// Whether the node neither responds nor is a cluster member. The machine is then down, and the
  /// SSH error is not worth reporting.
  private static boolean isOff(NodeReport report, ClusterStatus status) {
    return report.gone()
        && status.currentView().isPresent()
        && !TransientState.isMember(report.node(), status);
  }

  private static void ofView(
      ClusterStatus status, PacemakerView view, ManualCommands commands, List<Finding> findings) {
    if (view.dc().isEmpty()) {
      // Without a DC, the reported node and resource states are stale.
      findings.add(
          Finding.of(Finding.Kind.TRANSITIONAL, "cluster.finding.no-dc").about(Topic.QUORUM));
      return;
    }
    // That finding already explains why the survivor runs nothing, and what to do about its peer.
    Optional<String> unavailablePeer =
        SurvivorNotServing.of(status).map(SurvivorNotServing::unavailablePeer);
    if (!view.quorum()
        && unavailablePeer.isEmpty()
        && !WitnessFindings.explainsQuorum(status, view)) {
      findings.add(
          Finding.of("cluster.finding.no-quorum").about(Topic.QUORUM).withStep(NextStep.POWER_ON));
    }
    WitnessFindings.of(status, view).ifPresent(findings::add);
    if (view.maintenanceMode()) {
      findings.add(
          Finding.of("cluster.finding.maintenance-mode")
              .about(Topic.MANAGEMENT)
              .withStep(NextStep.END_MAINTENANCE));
    }
    for (NodeState node : view.nodes()) {
      switch (node.condition()) {
        case UNCLEAN -> {
          if (view.primitives(ResourceNames.fenceDevice(node.name())).findAny().isEmpty()) {
            findings.add(
                Finding.of("cluster.finding.unclean", node.name()).about(Topic.NODE, node.name()));
          }
        }
        case OFFLINE -> {
          if (!status.partitioned()
              && !isExplained(status, node.name())
              && !unavailablePeer.equals(Optional.of(node.name()))) {
            findings.add(offline(node.name(), status).about(Topic.NODE, node.name()));
          }
        }
        case PENDING ->
            findings.add(
                Finding.of(Finding.Kind.TRANSITIONAL, "cluster.finding.pending", node.name())
                    .about(Topic.NODE, node.name()));
        case SHUTTING_DOWN ->
            findings.add(
                Finding.of("cluster.finding.shutting-down", node.name())
                    .about(Topic.NODE, node.name()));
        case MAINTENANCE ->
            findings.add(
                Finding.of("cluster.finding.maintenance", node.name()).about(Topic.MANAGEMENT));
        case STANDBY ->
            findings.add(
                Finding.of(Finding.Kind.STANDBY_MODE, "cluster.finding.standby", node.name())
                    .about(Topic.NODE, node.name())
                    .withStep(NextStep.BRING_ONLINE));
        case ONLINE, UNKNOWN -> {}
      }
    }
    findings.addAll(FenceDeviceFindings.of(status, view));
    view.failedActions().stream()
        .filter(failed -> !FenceDeviceFindings.isFenceDevice(status, failed.resource()))
        .forEach(failed ->
            findings.add(
                FailureText.finding(failed)
                    .about(topicOf(failed, status, view))
                    .withStep(NextStep.CLEAN_UP)));
    findings.addAll(PromotionFindings.of(status, view));
    ofResources(status, view, unavailablePeer.isPresent(), findings);
    findings.addAll(ForeignFindings.of(status, view.service()));
    for (MoveConstraint constraint : view.leftBehind()) {
      findings.add(
          Finding.of(
                  "cluster.finding.left-behind",
                  constraint.id(),
                  constraint.resource(),
                  commands.undoMove(constraint.resource()))
              .about(Topic.CONSTRAINT)
              .withStep(NextStep.CLEAN_UP));
    }
  }

  /// While DRBD is down on the standby, its failure there is a detail of that.
  private static Topic topicOf(FailedAction failed, ClusterStatus status, PacemakerView view) {
    boolean isDrbdDown =
        failed.resource().equals(view.service().drbd())
            && status.groupOn().isPresent()
            && status.report(failed.node()).filter(node -> node.drbd().isEmpty()).isPresent();
    return isDrbdDown ? Topic.CONNECTION : Topic.RESOURCES;
  }

  /// A node that has begun to answer is up, and only its cluster software is missing.
  private static Finding offline(String node, ClusterStatus status) {
    return status.report(node).filter(NodeReport::isSlow).isPresent()
        ? Finding.of("health.pacemaker-hangs", node)
        : Finding.of(Finding.Kind.TRANSITIONAL, "cluster.finding.offline", node)
            .withStep(NextStep.POWER_ON);
  }

  /// Whether the node itself reports that Pacemaker is not running, which explains why it is
  /// offline.
  private static boolean isExplained(ClusterStatus status, String node) {
    return status
        .report(node)
        .map(NodeReport::pacemaker)
        .filter(service ->
            service == PacemakerService.NOT_RUNNING || service == PacemakerService.NOT_INSTALLED)
        .isPresent();
  }

  private static void ofResources(
      ClusterStatus status, PacemakerView view, boolean explained, List<Finding> findings) {
    Set<String> blocked =
        view.primitives().filter(Primitive::blocked).map(Primitive::id).collect(Collectors.toSet());
    blocked.stream()
        .sorted()
        .forEach(id ->
            findings.add(Finding.of("cluster.finding.blocked", id).withStep(NextStep.CLEAN_UP)));
    if (!view.maintenanceMode()) {
      view.primitives()
          .filter(each -> !each.managed() && !blocked.contains(each.id()))
          .map(Primitive::id)
          .distinct()
          .forEach(id -> findings.add(Finding.of("cluster.finding.unmanaged", id)));
    }
    Service service = view.service();
    if (status.groupOn().isPresent() || service.group().isEmpty()) {
      return;
    }
    if (view.primitives(service.database()).anyMatch(Primitive::wantedStopped)) {
      findings.add(Finding.of("cluster.finding.group-disabled", service.group()));
      return;
    }
    if (view.isUnderWay()) {
      findings.add(
          Finding.of(Finding.Kind.TRANSITIONAL, "cluster.finding.group-under-way", service.group())
              .about(Topic.RESOURCES));
      return;
    }
    if (explained || TransientState.restarted(status).isPresent()) {
      return;
    }
    // An agent that reports "not installed" leaves the group stopped with no failure on record.
    // Only that case needs special advice, because the state does not show what to do.
    boolean promoted = view.primitives().anyMatch(each -> each.role() == Role.PROMOTED);
    boolean silent = view.failedActions().isEmpty() && blocked.isEmpty();
    findings.add(
        Finding.of(
                Finding.Kind.TRANSITIONAL,
                promoted && silent
                    ? "cluster.finding.group-stopped-silently"
                    : "cluster.finding.group-stopped",
                service.group())
            .about(Topic.RESOURCES)
            .withStep(NextStep.CLEAN_UP));
  }
}
