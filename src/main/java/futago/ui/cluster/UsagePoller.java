package futago.ui.cluster;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Usage;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.UsageQuery;
import futago.remote.RemoteException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;

/// Refreshes the database size and the connection count of a [ClusterModel] twice a minute. Use on
/// the JavaFX thread only.
public final class UsagePoller {
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  private final ClusterModel model;
  private final ClusterNodes nodes;
  private final Executor fxExecutor;
  private Instant due = Instant.MIN;

  public UsagePoller(ClusterModel model, ClusterNodes nodes, Executor fxExecutor) {
    this.model = model;
    this.nodes = nodes;
    this.fxExecutor = fxExecutor;
  }

  /// Follows the status. The figures are shown only while a node has the disk and serves clients.
  public void update(ClusterStatus status) {
    if (status.groupOn().isEmpty()
        || status.dataDisk().isEmpty()
        || status.clientAccess().isFailing()) {
      model.setUsage(Optional.empty());
      due = Instant.MIN;
    } else if (!status.taken().isBefore(due)) {
      due = status.taken().plus(INTERVAL);
      Thread.startVirtualThread(() -> read(status.groupOn().orElseThrow()));
    }
  }

  private void read(String node) {
    try {
      Optional<Usage> usage = UsageQuery.read(model.spec(), nodes.get(node));
      fxExecutor.execute(() -> model.setUsage(usage));
    } catch (RemoteException e) {
      // The status reports the connection failure.
      fxExecutor.execute(() -> model.setUsage(Optional.empty()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
