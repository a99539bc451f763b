package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.DrbdDevice;
import futago.cluster.model.Finding;
import futago.cluster.model.HealthReport;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.Takeover;
import futago.cluster.model.Topic;
import futago.cluster.model.WarningType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Reasons why a cluster that looks fully redundant would not survive the loss of its active node.
public final class TakeoverFindings {
  private TakeoverFindings() {}

  static List<Finding> of(ClusterStatus status) {
    var findings = new ArrayList<Finding>();
    status.evidence().takeover().ifPresent(takeover -> findings.addAll(of(takeover)));
    findings.addAll(ofOtherDevices(status));
    ofReleases(status).ifPresent(findings::add);
    return findings;
  }

  /// A node cannot join a cluster that a newer Pacemaker coordinates. Other distributions change
  /// their version with each minor release.
  private static Optional<Finding> ofReleases(ClusterStatus status) {
    List<NodeReport> debian =
        status.nodes().stream()
            .filter(node -> node.system().filter(os -> os.id().equals("debian")).isPresent())
            .toList();
    List<String> versions =
        debian.stream().map(node -> node.system().orElseThrow().versionId()).distinct().toList();
    return versions.size() < 2
        ? Optional.empty()
        : Optional.of(
            Finding.of(
                "health.releases-differ",
                debian.getFirst().node(),
                versions.getFirst(),
                debian.getLast().node(),
                versions.getLast()));
  }

  private static List<Finding> of(Takeover takeover) {
    var findings = new ArrayList<Finding>();
    if (takeover.isBlocked() && takeover.constraints().isEmpty()) {
      findings.add(
          Finding.of("health.no-takeover", takeover.standby(), takeover.active())
              .about(Topic.TAKEOVER)
              .withStep(NextStep.CLEAN_UP));
    } else if (takeover.isBlocked()) {
      takeover
          .constraints()
          .forEach(id ->
              findings.add(
                  Finding.of("health.banned", takeover.standby(), id).about(Topic.TAKEOVER)));
    }
    takeover
        .unmonitored()
        .forEach(each ->
            findings.add(
                Finding.of("health.unmonitored", each.resource(), each.node())
                    .withStep(NextStep.CLEAN_UP)));
    return findings;
  }

  /// Present if PostgreSQL would not start with the configuration that it has now.
  public static Optional<Finding> ofConfiguration(ClusterStatus status) {
    return ClientFindings.warnings(status)
        .filter(warning -> warning.type() == WarningType.CONFIGURATION)
        .map(HealthReport.Warning::finding)
        .findFirst();
  }

  /// Whether it is known that the node could not serve the database after a failover.
  static boolean isUnready(String node, ClusterStatus status) {
    return ofConfiguration(status).isPresent()
        || (!status.groupOn().equals(Optional.of(node))
            && status.report(node).filter(report -> !report.mayClaimRecord()).isPresent())
        || status.report(node).flatMap(NodeReport::health).stream()
            .flatMap(health -> health.warnings().stream())
            .anyMatch(warning -> warning.type() == WarningType.UNMET);
  }

  /// Listed last, because it says nothing about the cluster itself.
  static Optional<Finding> ofMissingAnswer(ClusterStatus status) {
    return status
        .evidence()
        .takeover()
        .filter(
            takeover -> takeover.scheduler() == Takeover.Answer.UNKNOWN && !takeover.isBlocked())
        .map(takeover ->
            Finding.of("health.takeover-unknown", takeover.standby(), takeover.active())
                .about(Topic.TAKEOVER));
  }

  /// While the database's own device is not replicating, the same cause affects the others.
  static List<Finding> ofOtherDevices(ClusterStatus status) {
    var findings = new LinkedHashMap<String, Finding>();
    for (NodeReport report : status.nodes()) {
      if (report.drbd().filter(DrbdDevice::isSameOnBoth).isEmpty()) {
        continue;
      }
      report
          .drbdSurvey()
          .otherDevices()
          .forEach((path, device) -> {
            if (!device.isSameOnBoth()) {
              String state =
                  "%s, %s/%s".formatted(device.connection(), device.disk(), device.peerDisk());
              findings.putIfAbsent(
                  path, Finding.of("health.other-drbd", path, report.node(), state));
            }
          });
    }
    return List.copyOf(findings.values());
  }

  /// Present if Pacemaker lists other nodes in place of those in `cluster.json`.
  static Optional<Finding> ofNodeNames(ClusterStatus status) {
    List<String> wanted = status.nodes().stream().map(NodeReport::node).toList();
    return status
        .currentView()
        .map(view -> view.nodes().stream().map(NodeState::name).toList())
        .filter(known -> !known.containsAll(wanted) && !wanted.containsAll(known))
        .map(known ->
            Finding.of("health.names-differ", String.join(", ", known), String.join(", ", wanted)));
  }
}
