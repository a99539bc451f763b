package futago.ui.cluster;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.ClusterWatch;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// Polls the cluster status about once a second on its own thread. At most one task is queued on
/// the JavaFX thread, and it delivers the latest status.
public final class StatusPoller implements AutoCloseable {
  private static final long PACE = Duration.ofSeconds(1).toNanos();

  /// The maximum polls per second. A simulated failover is so fast that it could otherwise fall
  /// between two polls.
  private static final double MAX_POLLS_PER_SECOND = 4;

  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

  private final ClusterWatch watch;
  private final long pace;
  private final Executor fxExecutor;
  private final Consumer<ClusterStatus> listener;
  private final AtomicReference<ClusterStatus> newest = new AtomicReference<>();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("futago-status").unstarted(this::run);
  private volatile boolean yielding;
  private volatile boolean closed;

  /// @param watch the status source, which is closed when polling ends
  /// @param speed the nodes' seconds per real second
  /// @param fxExecutor schedules a task on the JavaFX thread
  /// @param listener receives each status on the JavaFX thread
  public StatusPoller(
      ClusterWatch watch, double speed, Executor fxExecutor, Consumer<ClusterStatus> listener) {
    this.watch = watch;
    this.pace = (long) (PACE / Math.clamp(speed, 1, MAX_POLLS_PER_SECOND));
    this.fxExecutor = fxExecutor;
    this.listener = listener;
  }

  public void start() {
    thread.start();
  }

  /// Sets whether an operation is running, to which slow nodes should give most of their time.
  public void setYielding(boolean isOperationRunning) {
    yielding = isOperationRunning;
  }

  /// Stops polling. The listener is not called again.
  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }

  private void run() {
    try (watch) {
      while (!closed) {
        long start = System.nanoTime();
        publish(watch.read());
        Thread.sleep(Duration.ofNanos(pauseNanos(System.nanoTime() - start, pace, yielding)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Returns the pause before the next poll, in nanoseconds. A slow node is busy and needs its time
  /// to monitor its own resources, so the pause is as long as the poll took, up to a limit. During
  /// an operation, both are three times as long.
  static long pauseNanos(long took, long pace, boolean yielding) {
    int factor = yielding ? 3 : 1;
    return Math.min(Math.max(factor * took, pace - took), factor * MAX_PAUSE.toNanos());
  }

  private void publish(ClusterStatus status) {
    if (newest.getAndSet(status) == null) {
      fxExecutor.execute(this::deliver);
    }
  }

  private void deliver() {
    ClusterStatus status = newest.getAndSet(null);
    if (!closed) {
      listener.accept(status);
    }
  }
}
