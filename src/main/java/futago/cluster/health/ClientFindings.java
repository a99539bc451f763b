package futago.cluster.health;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClientCheck;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.HealthReport;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeReport;
import futago.cluster.model.ServerState;
import futago.cluster.model.Topic;
import futago.cluster.model.WarningType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Findings about client access, and about `futago-health`, which checks it.
public final class ClientFindings {
  private ClientFindings() {}

  /// Present if clients cannot write.
  public static Optional<Finding> ofAccess(ClusterStatus status) {
    // While DRBD waits, logins can hang as well as commits.
    return ofSymptom(status)
        .map(symptom -> RecordFindings.ofWaitingWrites(status).orElse(symptom).about(Topic.ACCESS));
  }

  private static Optional<Finding> ofSymptom(ClusterStatus status) {
    return switch (status.clientAccess()) {
      case WRITABLE, ANSWERING, UNKNOWN -> Optional.empty();
      case DOWN -> Optional.of(outage(status));
      case PARTIAL -> Optional.of(partial(status));
      case REJECTING ->
          Optional.of(Finding.of("health.rejecting", detail(status, ClientCheck.Result.REJECTED)));
      case READ_ONLY ->
          Optional.of(Finding.of("health.read-only", detail(status, ClientCheck.Result.READ_ONLY)));
      case STALLED ->
          Optional.of(
              status
                  .suspendedOn()
                  .map(node -> Finding.of("health.suspended", node, status.drbdResource()))
                  .orElseGet(() -> Finding.of("health.stalled")));
    };
  }

  private static Finding outage(ClusterStatus status) {
    String address = status.virtualIp();
    return switch (status.serverState()) {
      case HUNG -> Finding.of("health.down.hung", address);
      case BUSY_LOCK -> Finding.of("health.down.lock", address);
      case BUSY_LOAD -> Finding.of("health.down.load", address);
      case BUSY_RECOVERY -> Finding.of(Finding.Kind.TRANSITIONAL, "health.down.recovery", address);
      default ->
          Finding.of(Finding.Kind.TRANSITIONAL, "health.down", address).withStep(NextStep.CLEAN_UP);
    };
  }

  private static Finding partial(ClusterStatus status) {
    String answered = first(status, ClientCheck.Result.OK).node();
    return Finding.of(
        "health.partial", status.virtualIp(), answered, TransientState.peerOf(answered, status));
  }

  private static String detail(ClusterStatus status, ClientCheck.Result result) {
    return first(status, result).detail();
  }

  private static ClientCheck first(ClusterStatus status, ClientCheck.Result result) {
    return status.evidence().clients().stream()
        .filter(check -> check.result() == result)
        .findFirst()
        .orElseThrow();
  }

  /// Whether a query has just succeeded, regardless of the state that Pacemaker reports.
  static boolean isAnswering(ClusterStatus status) {
    return status.clientAccess().compareTo(ClientAccess.ANSWERING) <= 0;
  }

  /// Whether the client checks of both nodes have just succeeded.
  static boolean isVerified(ClusterStatus status) {
    return status.clientAccess() == ClientAccess.WRITABLE
        && status.evidence().clients().stream()
                .filter(check -> check.result() == ClientCheck.Result.OK)
                .count()
            == status.nodes().size();
  }

  /// Present if a check that should have been possible is missing. If a node does not answer or is
  /// cut off, another finding says so.
  static Optional<Finding> ofMissingChecks(ClusterStatus status) {
    boolean expected =
        status.groupOn().isPresent()
            && !status.evidence().pending()
            && !status.clientAccess().isFailing()
            && status.nodes().stream().allMatch(NodeReport::hasCompleteAnswer)
            && status.evidence().clients().size() < status.nodes().size();
    return Optional.of(Finding.of("health.unverified")).filter(_ -> expected);
  }

  static Stream<HealthReport.Warning> warnings(ClusterStatus status) {
    return status.nodes().stream()
        .flatMap(report -> report.health().stream())
        .flatMap(health -> health.warnings().stream())
        .sorted(Comparator.comparing(warning -> !warning.urgent()));
  }

  /// Says why PostgreSQL was recently ended by force, and what was lost.
  public static Stream<Finding> ofForcedStops(ClusterStatus status) {
    return warnings(status)
        .filter(
            each -> each.type() == WarningType.FORCED_STOP || each.type() == WarningType.EMPTIED)
        .map(HealthReport.Warning::finding);
  }

  static List<Finding> ofMonitoring(ClusterStatus status) {
    var findings = new ArrayList<Finding>();
    if (status.serverState() == ServerState.SERVING_OTHERS
        && ClientAccess.of(status.evidence().clients()) == ClientAccess.PARTIAL) {
      status.evidence().clients().stream()
          .filter(check -> !check.active())
          .forEach(check -> findings.add(Finding.of("health.standby-blocked", check.node())));
    }
    for (NodeReport report : status.nodes()) {
      if (report.health().filter(health -> !health.running()).isPresent()) {
        findings.add(Findings.ofStoppedService("health.stopped", report.node()));
      }
      report
          .health()
          .flatMap(HealthReport::check)
          .filter(check -> check.result() == ClientCheck.Result.DENIED)
          .ifPresent(check ->
              findings.add(
                  check.detail().equals("timeout expired")
                      ? Finding.of("health.login-waits", report.node())
                      : Finding.of("health.denied", report.node(), check.detail())
                          .withStep(NextStep.APPLY)));
    }
    return findings;
  }
}
