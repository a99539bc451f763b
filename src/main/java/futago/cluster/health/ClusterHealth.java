package futago.cluster.health;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.PacemakerView;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The one judgement of a cluster: whoever says how it fares, says this.
///
/// @param now what happens right now, and what to do
/// @param overall all in a word, for programs
/// @param where the database runs, in a sentence, and who built the cluster if not Futago
/// @param foreign whether somebody else built it
/// @param nodes both, in the spec's order
/// @param replication DRBD between them
/// @param address the virtual IP
/// @param whole whether nothing is missing, under way or left over, so that a failure may come
/// @param findings what needs attention, the gravest first; something unless it is whole
public record ClusterHealth(
    Headline now,
    OverallHealth overall,
    Message where,
    boolean foreign,
    List<NodeHealth> nodes,
    Replication replication,
    AddressHealth address,
    boolean whole,
    List<Finding> findings) {
  public ClusterHealth {
    nodes = List.copyOf(nodes);
    findings = List.copyOf(findings);
  }

  /// What the answers of the nodes come to.
  public static ClusterHealth of(ClusterStatus status) {
    return of(status, Past.NONE);
  }

  /// The same.
  ///
  /// @param past what is remembered of earlier answers
  public static ClusterHealth of(ClusterStatus status, Past past) {
    List<NodeHealth> nodes =
        status.nodes().stream().map(report -> NodeHealth.of(report, status, past)).toList();
    boolean whole = isWhole(status);
    List<Finding> findings = Findings.of(status);
    if (findings.isEmpty() && !whole) {
      findings = List.of(Finding.of("cluster.finding.settling"));
    }
    findings =
        Stream.of(
                Optional.of(findings),
                status.backups().map(backups -> BackupFindings.of(backups, status.taken())),
                status.alerts().map(AlertWords::findings))
            .flatMap(Optional::stream)
            .flatMap(List::stream)
            .toList();
    OverallHealth overall = overall(status, nodes, findings.isEmpty(), past.doing().isPresent());
    return new ClusterHealth(
        Headline.of(status, past, overall, findings),
        overall,
        where(status),
        !status.service().builtByFutago(),
        nodes,
        Replication.of(status),
        AddressHealth.of(status),
        whole,
        findings);
  }

  private static boolean isWhole(ClusterStatus status) {
    return status.nothingIsMissing()
        && !status.splitBrain()
        && !StorageFindings.isFull(status)
        && GuardFindings.ofLostClients(status).isEmpty()
        && status.virtualIpOn().equals(status.groupOn())
        && status
            .known()
            .filter(PacemakerView::quorum)
            .filter(view -> !view.maintenanceMode())
            .filter(view -> view.failedActions().isEmpty() && view.leftBehind().isEmpty())
            .filter(view -> !view.isUnderWay())
            .isPresent();
  }

  private static OverallHealth overall(
      ClusterStatus status, List<NodeHealth> nodes, boolean well, boolean busy) {
    if (status.splitBrain()) {
      return OverallHealth.SPLIT_BRAIN;
    }
    if (status.known().isEmpty() || !status.service().hasDatabase()) {
      return OverallHealth.UNKNOWN;
    }
    if (status.groupOn().isEmpty()) {
      return !StorageFindings.isFull(status)
              && status.known().filter(view -> isMoving(view, busy)).isPresent()
          ? OverallHealth.MOVING
          : OverallHealth.DOWN;
    }
    if (GuardFindings.hasLostClients(status.groupOn().get(), status)) {
      return OverallHealth.DOWN;
    }
    if (well) {
      return OverallHealth.GOOD;
    }
    if (!GuardFindings.ofLostClients(status).isEmpty()) {
      return OverallHealth.NOT_REDUNDANT;
    }
    return !status.hasDrbd() || nodes.stream().allMatch(node -> node.copy().counts())
        ? OverallHealth.ATTENTION
        : OverallHealth.NOT_REDUNDANT;
  }

  /// Between two steps of what a person has asked for nothing is on its way.
  private static boolean isMoving(PacemakerView view, boolean busy) {
    return view.isUnderWay() || (busy && view.failedActions().isEmpty());
  }

  private static Message where(ClusterStatus status) {
    Message where = whereDatabase(status);
    return status.service().builtByFutago() ? where : Message.of("cluster.text.foreign", where);
  }

  private static Message whereDatabase(ClusterStatus status) {
    if (status.known().isEmpty()) {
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

  /// The node of that name.
  public NodeHealth node(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
  }
}
