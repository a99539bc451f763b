package futago.ui.home;

import futago.cluster.health.ClusterHealth;
import futago.cluster.health.PollMemory;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterWatch;
import futago.spec.ClusterSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Periodically polls a cluster that is not open. Each cluster has its own thread, so that an
/// unreachable one does not delay the others.
final class BackgroundPoller implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(15);

  /// The delay before repeating the first poll, in which one node might just be slower to log in
  /// to.
  private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(2);

  private final ClusterSpec spec;
  private final Thread thread;
  private volatile boolean closed;

  /// @param nodes the connections, which are closed when polling ends
  /// @param listener called on the JavaFX thread
  BackgroundPoller(
      ClusterSpec spec,
      ClusterNodes nodes,
      Executor fxExecutor,
      Consumer<ClusterSummary> listener) {
    this.spec = spec;
    thread =
        Thread.ofVirtual()
            .name("glance at " + spec.name())
            .start(() ->
                poll(
                    nodes,
                    summary ->
                        fxExecutor.execute(() -> {
                          if (!closed) {
                            listener.accept(summary);
                          }
                        })));
  }

  /// Whether this poller is still running for exactly this spec.
  boolean isPolling(ClusterSpec wanted) {
    return spec.equals(wanted) && thread.isAlive();
  }

  private void poll(ClusterNodes nodes, Consumer<ClusterSummary> listener) {
    try (nodes;
        var watch = new ClusterWatch(spec, nodes)) {
      ClusterStatus status = watch.read();
      if (status.anyNodeAnswered() && !status.nodes().stream().allMatch(NodeReport::answered)) {
        Thread.sleep(FIRST_RETRY_DELAY);
        status = watch.read();
      }
      for (PollMemory past = PollMemory.NONE; !closed; status = watch.read()) {
        past = past.after(status);
        if (status.nodes().stream()
            .noneMatch(node -> node.answered() || node.gone() || node.isSlow())) {
          listener.accept(ClusterSummary.plain("ui.home.locked"));
          return;
        }
        listener.accept(
            ClusterSummary.of(
                ClusterHealth.of(status, past).headline().requiringBackups(spec, status),
                Optional.of(status)));
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
