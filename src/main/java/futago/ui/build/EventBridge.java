package futago.ui.build;

import futago.engine.EventListener;
import futago.engine.RunEvent;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Passes the engine's events to the JavaFX thread. Output goes directly into the panes' ring
/// buffers, and state changes go through a bounded queue. At most one task is queued on the JavaFX
/// thread at a time.
public final class EventBridge implements EventListener {
  private static final int CAPACITY = 4096;

  /// The time budget per frame.
  private static final Duration FRAME_BUDGET = Duration.ofMillis(8);

  private final BlockingQueue<RunEvent> queue = new ArrayBlockingQueue<>(CAPACITY);
  private final AtomicBoolean pending = new AtomicBoolean();
  private final RunModel model;
  private final Executor fxExecutor;
  private final Duration budget;
  private volatile boolean closed;

  /// The action to run once the queue is drained.
  private Optional<Runnable> last = Optional.empty();

  /// @param model receives the events on the JavaFX thread
  /// @param fxExecutor schedules a task on the JavaFX thread
  public EventBridge(RunModel model, Executor fxExecutor) {
    this(model, fxExecutor, FRAME_BUDGET);
  }

  /// @param budget the time budget of one delivery
  EventBridge(RunModel model, Executor fxExecutor, Duration budget) {
    this.model = model;
    this.fxExecutor = fxExecutor;
    this.budget = budget;
  }

  @Override
  public void onEvent(RunEvent event) {
    model.writer().write(event);
    if (!(event instanceof RunEvent.OutputLine)) {
      put(event);
    }
    schedule();
  }

  /// Stops delivering events when the cluster is closed.
  public void close() {
    closed = true;
  }

  private void put(RunEvent event) {
    boolean interrupted = false;
    while (!closed) {
      try {
        if (queue.offer(event, 100, TimeUnit.MILLISECONDS)) {
          break;
        }
      } catch (InterruptedException _) {
        // The run is being stopped, but its remaining events must still arrive.
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// Runs an action once all events so far are delivered. Call on the JavaFX thread.
  void finish(Runnable after) {
    last = Optional.of(after);
    deliver();
  }

  /// Delivers events within the time budget, and reschedules itself for the rest.
  private void deliver() {
    // Clear the flag first, so that any later event schedules another delivery.
    pending.set(false);
    long deadline = System.nanoTime() + budget.toNanos();
    RunEvent event;
    while (System.nanoTime() < deadline && (event = queue.poll()) != null) {
      model.apply(event);
    }
    model.refresh();
    if (!queue.isEmpty()) {
      schedule();
      return;
    }
    Optional<Runnable> after = last;
    last = Optional.empty();
    after.ifPresent(Runnable::run);
  }

  private void schedule() {
    if (!closed && pending.compareAndSet(false, true)) {
      fxExecutor.execute(this::deliver);
    }
  }
}
