package futago.operation.action;

import futago.cluster.health.History;
import futago.cluster.model.HistoryLogs;
import futago.cluster.reading.HistoryReader;
import futago.operation.ClusterContext;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Finds a switchover's outage in the nodes' history, so that the command and `futago history` give
/// the same duration.
public final class SwitchoverDowntime {
  private SwitchoverDowntime() {}

  /// Describes the downtime; empty if the nodes have not recorded it.
  ///
  /// @param start when the switchover began, by the clock of the context
  public static Optional<Message> read(ClusterContext cluster, Instant start)
      throws InterruptedException {
    HistoryLogs logs = new HistoryReader(cluster.spec(), cluster.nodes(), cluster.clock()).read();
    // The nodes' clocks can differ from this one, so only durations are compared.
    Duration elapsed = Duration.between(start, cluster.clock().instant());
    return History.of(logs)
        .lastOutage()
        .filter(outage -> outage.to().filter(node -> !node.equals(outage.from())).isPresent())
        .filter(outage -> outage.end().isAfter(logs.now().minus(elapsed)))
        .map(outage -> Message.of("cluster.done.downtime", outage.seconds()));
  }
}
