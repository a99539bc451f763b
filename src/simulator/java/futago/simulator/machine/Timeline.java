package futago.simulator.machine;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/// The scheduler for background events in a simulation, such as heartbeats, DRBD synchronization
/// and cluster decisions. Events run one at a time while holding the timeline's monitor. Programs
/// must use `synchronized (timeline)` to read the state that events change.
public interface Timeline {
  /// A slow task that runs outside the event thread, such as starting a database.
  ///
  /// @param <T> the result type
  @FunctionalInterface
  interface Work<T> {
    /// Runs the task. Must not hold the timeline's monitor while blocking.
    ///
    /// @throws InterruptedException if the simulation was shut down
    T run() throws InterruptedException;
  }

  /// A scheduled event.
  @FunctionalInterface
  interface Pending {
    /// Cancels the event unless it has already run.
    void cancel();
  }

  /// The current simulated time.
  Instant now();

  /// Schedules an event.
  ///
  /// @param delay the delay in simulated time
  /// @param event must not block
  Pending after(Duration delay, Runnable event);

  /// The timeout after which an operation counts as hung. It is at least `time`, and longer if
  /// `time` is so short in real time that load on the real computer could exceed it.
  default Duration timeout(Duration time) {
    return time;
  }

  /// Sleeps in simulated time, for use by programs. The caller must not hold the timeline's
  /// monitor.
  void sleep(Duration time) throws InterruptedException;

  /// Runs a task in the background.
  ///
  /// @param takes the minimum duration, in simulated time
  /// @param work runs after that delay
  /// @param then receives the result, as a timeline event
  <T> void work(Duration takes, Work<T> work, Consumer<T> then);
}
