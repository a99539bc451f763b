package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.NextStep;
import futago.cluster.model.NodeReport;
import futago.cluster.model.NodeState;
import futago.cluster.model.PacemakerView;
import futago.cluster.model.RecordReport;
import futago.cluster.model.RecordReport.Agreement;
import futago.cluster.model.Topic;
import futago.cluster.model.WitnessVote;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// The finding about a witness (quorum device) whose vote or record is missing. Neither has an
/// effect until a node fails, so they must be reported in advance.
public final class WitnessFindings {
  private WitnessFindings() {}

  /// Returns the finding; empty also if Pacemaker has not answered.
  public static Optional<Finding> of(ClusterStatus status) {
    return status.currentView().flatMap(view -> of(status, view));
  }

  static Optional<Finding> of(ClusterStatus status, PacemakerView view) {
    return status
        .witness()
        .filter(
            _ -> SurvivorNotServing.of(status).filter(left -> left.awaitsWitness(status)).isEmpty())
        .flatMap(witness -> of(withoutOutvoted(witness, view), status, view))
        .map(finding -> finding.about(Topic.WITNESS));
  }

  /// In a partition, the witness does its job by voting for one node only.
  private static WitnessVote withoutOutvoted(WitnessVote witness, PacemakerView view) {
    List<String> missedBy =
        witness.missedBy().stream()
            .filter(node ->
                witness.givenTo().isEmpty()
                    || view.node(node).filter(NodeState::online).isPresent())
            .toList();
    return new WitnessVote(witness.address(), witness.givenTo(), missedBy);
  }

  private static Optional<Finding> of(
      WitnessVote witness, ClusterStatus status, PacemakerView view) {
    String address = witness.address();
    if (servesWithoutQuorum(status, view)) {
      return Optional.of(
          Finding.of("cluster.finding.witness-alone", address, status.groupOn().orElseThrow())
              .withStep(NextStep.POWER_ON));
    }
    List<NodeReport> cutOff =
        status.nodes().stream()
            .filter(report -> report.record().filter(RecordReport::unreachable).isPresent())
            .toList();
    if (witness.missedBy().isEmpty()) {
      return cutOff.stream().findFirst().map(report -> ofSilentRecord(address, report));
    }
    if (startsWithout(status, view)) {
      return Optional.of(
          Finding.of("cluster.finding.witness-awaited", address).withStep(NextStep.POWER_ON));
    }
    String nodes = String.join(", ", witness.missedBy());
    if (!view.quorum()) {
      return Optional.of(
          Finding.of("cluster.finding.witness-needed", address, nodes).withStep(NextStep.POWER_ON));
    }
    if (cutOff.isEmpty()) {
      return Optional.of(
          Finding.of("cluster.finding.witness-missed", address, nodes).withStep(NextStep.APPLY));
    }
    boolean hasLeave =
        status
            .groupOn()
            .flatMap(status::report)
            .filter(active -> active.hasAgreement(Agreement.LEAVE))
            .isPresent();
    return Optional.of(
        Finding.of(
                hasLeave ? "cluster.finding.witness-down-leave" : "cluster.finding.witness-down",
                address)
            .withStep(NextStep.POWER_ON));
  }

  private static Finding ofSilentRecord(String address, NodeReport report) {
    String error = report.record().orElseThrow().error();
    return Finding.of(
            "cluster.finding.record-silent",
            address,
            report.node(),
            error.isEmpty() ? Message.of("cluster.text.record-timeout") : error)
        .withStep(NextStep.APPLY);
  }

  /// Whether a finding about the witness explains the lack of quorum.
  static boolean explainsQuorum(ClusterStatus status, PacemakerView view) {
    return servesWithoutQuorum(status, view) || startsWithout(status, view);
  }

  /// With a witness, Pacemaker keeps the database running without quorum, but starts nothing.
  private static boolean servesWithoutQuorum(ClusterStatus status, PacemakerView view) {
    return !view.quorum()
        && status.groupOn().flatMap(status::report).flatMap(NodeReport::record).isPresent();
  }

  /// Whether both nodes are online but lack quorum. A Corosync that was started with `wait_for_all`
  /// waits until it has seen all votes once, including the witness's.
  private static boolean startsWithout(ClusterStatus status, PacemakerView view) {
    return !view.quorum()
        && status.witness().filter(witness -> !witness.missedBy().isEmpty()).isPresent()
        && view.nodes().stream().allMatch(NodeState::online);
  }
}
