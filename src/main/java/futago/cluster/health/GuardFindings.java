package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.GuardReport;
import futago.cluster.model.GuardReport.Network;
import futago.cluster.model.NodeReport;
import futago.cluster.model.Topic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Findings about `futago-guard` and the client network that it monitors.
final class GuardFindings {
  private GuardFindings() {}

  /// Whether clients cannot reach the node. Unanswered pings alone do not prove it, because the
  /// ping targets might be down; they do if the peer reaches the targets.
  static boolean hasLostClients(String node, ClusterStatus status) {
    Network own = network(node, status);
    return own == Network.NO_CARRIER
        || (own == Network.SILENT
            && network(TransientState.peerOf(node, status), status) == Network.REACHABLE);
  }

  /// One finding for each node that clients cannot reach.
  static List<Finding> ofLostClients(ClusterStatus status) {
    return status.nodes().stream()
        .filter(report -> hasLostClients(report.node(), status))
        .map(report ->
            lostClients(report.node(), report.guard().orElseThrow())
                .about(Topic.CLIENT_NETWORK, report.node()))
        .toList();
  }

  private static Finding lostClients(String node, GuardReport guard) {
    return guard.network() == Network.NO_CARRIER
        ? Finding.of("cluster.finding.no-carrier", node, guard.clientInterface())
        : Finding.of(
            "cluster.finding.clients-lost",
            node,
            guard.clientInterface(),
            String.join(", ", guard.targets()));
  }

  /// Why a fault might go unnoticed.
  static List<Finding> ofMonitoring(ClusterStatus status) {
    Stream<Finding> stopped =
        status.nodes().stream()
            .filter(report -> report.guard().filter(guard -> !guard.running()).isPresent())
            .map(report ->
                Findings.ofStoppedService("cluster.finding.guard-stopped", report.node()));
    return Stream.concat(
            stopped, silentTargets(status).map(Stream::of).orElseGet(() -> filteredPings(status)))
        .toList();
  }

  private static Optional<Finding> silentTargets(ClusterStatus status) {
    if (!status.nodes().stream()
        .map(report -> network(report.node(), status))
        .allMatch(network -> network == Network.SILENT || network == Network.FILTERED)) {
      return Optional.empty();
    }
    String targets =
        status.nodes().stream()
            .flatMap(report -> report.guard().orElseThrow().targets().stream())
            .distinct()
            .collect(Collectors.joining(", "));
    return Optional.of(Finding.of("cluster.finding.targets-silent", targets));
  }

  private static Stream<Finding> filteredPings(ClusterStatus status) {
    return status.nodes().stream()
        .filter(report -> network(report.node(), status) == Network.FILTERED)
        .map(report ->
            Finding.of(
                "cluster.finding.ping-filtered",
                report.node(),
                String.join(", ", report.guard().orElseThrow().targets())));
  }

  private static Network network(String node, ClusterStatus status) {
    return status
        .report(node)
        .flatMap(NodeReport::guard)
        .map(GuardReport::network)
        .orElse(Network.UNKNOWN);
  }
}
