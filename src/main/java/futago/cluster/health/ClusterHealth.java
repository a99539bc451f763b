package futago.cluster.health;

import futago.cluster.model.Alerts;
import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.HealthReport;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.Subject;
import futago.cluster.model.Takeover;
import futago.cluster.model.Tone;
import futago.cluster.model.Topic;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The health assessment of a cluster. Every front end shows this one assessment, so that they all
/// agree.
///
/// @param headline what is happening now, and what to do
/// @param overall the machine-readable summary
/// @param critical whether clients cannot write, or the user must act now
/// @param where a sentence that says where the database runs, and notes if Futago did not build the
///   cluster
/// @param foreign whether the cluster was built without Futago
/// @param nodes both nodes, in the spec's order
/// @param replication the state of DRBD replication
/// @param address the state of the virtual IP
/// @param healthy whether the cluster is fully redundant, with no transitions or leftovers, and can
///   survive a failure
/// @param findings what needs attention, most severe first; never empty if the cluster is not
///   healthy
public record ClusterHealth(
    Headline headline,
    OverallHealth overall,
    boolean critical,
    Message where,
    boolean foreign,
    List<NodeHealth> nodes,
    Replication replication,
    AddressHealth address,
    boolean healthy,
    List<Finding> findings) {
  public ClusterHealth {
    nodes = List.copyOf(nodes);
    findings = List.copyOf(findings);
  }

  /// Assesses a status without knowledge of earlier polls.
  public static ClusterHealth of(ClusterStatus status) {
    return of(status, PollMemory.NONE);
  }

  /// Assesses a status.
  ///
  /// @param past what is known from earlier polls
  public static ClusterHealth of(ClusterStatus status, PollMemory past) {
    List<NodeHealth> nodes =
        status.nodes().stream().map(report -> NodeHealth.of(report, status, past)).toList();
    boolean healthy = isHealthy(status);
    List<Finding> findings = Findings.of(status);
    if (findings.isEmpty() && !healthy) {
      findings = List.of(Finding.of(Finding.Kind.TRANSITIONAL, "cluster.finding.settling"));
    }
    findings = withUpkeep(findings, status);
    OverallHealth overall =
        overall(status, nodes, findings.isEmpty(), past.runningAction().isPresent());
    boolean critical = isCritical(status, overall);
    return new ClusterHealth(
        Headline.of(
            status, past, critical ? Tone.BAD : overall.tone(), Causes.of(findings, status)),
        overall,
        critical,
        where(status),
        !status.service().builtByFutago(),
        nodes,
        Replication.of(status),
        AddressHealth.of(status),
        healthy,
        findings);
  }

  /// Adds the findings that do not bear on a failover. `futago-alert` finds some of them too.
  private static List<Finding> withUpkeep(List<Finding> findings, ClusterStatus status) {
    var all = new ArrayList<>(findings);
    status.dataDisk().map(StorageFindings::ofInterruptions).ifPresent(all::addAll);
    status.backups().ifPresent(backups -> all.addAll(BackupFindings.of(backups, status.taken())));
    Set<Subject> known = all.stream().map(Finding::subject).collect(Collectors.toSet());
    status.alerts().stream()
        .flatMap(alerts -> AlertMessages.findings(alerts).stream())
        .filter(finding -> finding.isAbout(Topic.OTHER) || !known.contains(finding.subject()))
        .forEach(all::add);
    return all;
  }

  private static boolean isCritical(ClusterStatus status, OverallHealth overall) {
    return overall == OverallHealth.DOWN
        || overall == OverallHealth.MOVING
        || overall == OverallHealth.SPLIT_BRAIN
        || (status.partitioned() && status.isolatedNode().isEmpty())
        || status.clientAccess().isFailing()
        || hasUrgentProblem(status);
  }

  /// Whether the user must act now, whatever the state of the network.
  static boolean hasUrgentProblem(ClusterStatus status) {
    return StorageFindings.isFull(status)
        || status.groupOn().filter(node -> GuardFindings.hasLostClients(node, status)).isPresent()
        || ClientFindings.warnings(status).anyMatch(HealthReport.Warning::urgent)
        || status.alerts().filter(Alerts::urgent).isPresent();
  }

  /// Requires positive evidence: both client checks have succeeded, and the scheduler would fail
  /// over.
  private static boolean isHealthy(ClusterStatus status) {
    return status.hasFullRedundancy()
        && ClientFindings.isVerified(status)
        && status.evidence().takeover().filter(Takeover::isVerified).isPresent()
        && TakeoverFindings.ofOtherDevices(status).isEmpty()
        && status.nodes().stream()
            .noneMatch(each -> TakeoverFindings.isUnready(each.node(), status))
        && !status.splitBrain()
        && RollbackFindings.ofObstacles(status).isEmpty()
        && !StorageFindings.isFull(status)
        && GuardFindings.ofLostClients(status).isEmpty()
        && status.virtualIpOn().equals(status.groupOn())
        && status
            .currentView()
            .filter(PacemakerView::quorum)
            .filter(view -> !view.maintenanceMode())
            .filter(view -> view.failedActions().isEmpty() && view.leftBehind().isEmpty())
            .filter(view -> !view.isUnderWay())
            .isPresent();
  }

  private static OverallHealth overall(
      ClusterStatus status, List<NodeHealth> nodes, boolean noFindings, boolean busy) {
    if (status.splitBrain()) {
      return OverallHealth.SPLIT_BRAIN;
    }
    ClientAccess access = status.clientAccess();
    // On a full disk, a write still succeeds if it needs no new block.
    boolean noWrites =
        access.compareTo(ClientAccess.STALLED) >= 0
            || (access == ClientAccess.READ_ONLY && !StorageFindings.isFull(status));
    if (status.currentView().isEmpty() || !status.service().hasDatabase()) {
      return noWrites ? OverallHealth.DOWN : OverallHealth.UNKNOWN;
    }
    if (status.groupOn().isEmpty() && ClientFindings.isAnswering(status)) {
      return OverallHealth.NOT_REDUNDANT;
    }
    if (status.groupOn().isEmpty()) {
      return !StorageFindings.isFull(status)
              && status.currentView().filter(view -> isMoving(view, busy)).isPresent()
          ? OverallHealth.MOVING
          : OverallHealth.DOWN;
    }
    if (noWrites || GuardFindings.hasLostClients(status.groupOn().get(), status)) {
      return OverallHealth.DOWN;
    }
    if (access == ClientAccess.PARTIAL && !status.partitioned()) {
      return OverallHealth.UNKNOWN;
    }
    if (noFindings) {
      return OverallHealth.GOOD;
    }
    if (!GuardFindings.ofLostClients(status).isEmpty()
        || status.evidence().takeover().filter(Takeover::isBlocked).isPresent()
        || !TakeoverFindings.ofOtherDevices(status).isEmpty()) {
      return OverallHealth.NOT_REDUNDANT;
    }
    return !status.hasDrbd() || nodes.stream().allMatch(node -> node.copy().isUsable())
        ? OverallHealth.ATTENTION
        : OverallHealth.NOT_REDUNDANT;
  }

  /// Between two steps of an action that the user requested, no resource is in transition, but the
  /// move is still in progress.
  private static boolean isMoving(PacemakerView view, boolean busy) {
    return view.isUnderWay() || (busy && view.failedActions().isEmpty());
  }

  private static Message where(ClusterStatus status) {
    Message where = whereDatabase(status);
    return status.service().builtByFutago() ? where : Message.of("cluster.text.foreign", where);
  }

  private static Message whereDatabase(ClusterStatus status) {
    if (status.currentView().isEmpty()) {
      return Message.of("cluster.text.database-unknown");
    }
    if (!status.service().hasDatabase()) {
      return Message.of("cluster.text.database-untold");
    }
    if (status.groupOn().isEmpty()) {
      return Message.of("cluster.text.database-nowhere");
    }
    return Message.of(
        status.virtualIpOn().equals(status.groupOn())
            ? "cluster.text.database-on"
            : "cluster.text.database-without",
        status.groupOn().get(),
        status.virtualIp());
  }

  public NodeHealth node(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
  }
}
