package futago.cluster.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Writes numbered rows at a fixed interval, and reconnects after each failure. If a write takes
/// longer than the interval, the missed writes are skipped and not made up. Only [#stop] is
/// thread-safe.
public final class RowWriter implements AutoCloseable {
  /// How often a waiting writer checks whether it was stopped.
  private static final Duration STOP_CHECK_INTERVAL = Duration.ofMillis(100);

  private final ProbeTarget target;
  private final ProbeClock clock;
  private final long run;
  private final Duration begun;
  private final List<ProbeSlot> slots = new ArrayList<>();
  private Optional<ProbeConnection> connection = Optional.empty();
  private long skipped;
  private volatile boolean stopped;

  /// Logs in, but does not start measuring.
  ///
  /// @param run the ID that distinguishes this run's rows from those of other runs
  /// @throws ProbeException if the database is unavailable
  public RowWriter(ProbeTarget target, ProbeClock clock, long run) throws ProbeException {
    this.target = target;
    this.clock = clock;
    this.run = run;
    try {
      connected();
    } catch (ProbeException e) {
      target.close();
      throw e;
    }
    this.begun = clock.now();
  }

  /// Writes rows until the time has elapsed or the writer is stopped.
  ///
  /// @param time how long to write, from the start of the run
  /// @param interval the interval between rows
  /// @param listener receives each write attempt
  public void write(Duration time, Duration interval, Consumer<ProbeSlot> listener)
      throws InterruptedException {
    Duration due = elapsed();
    while (due.compareTo(time) < 0 && waitFor(begun.plus(due))) {
      ProbeSlot slot = writeOne(slots.size() + 1L);
      slots.add(slot);
      listener.accept(slot);
      due = due.plus(interval);
      long late = elapsed().minus(due).dividedBy(interval);
      if (late > 0) {
        skipped += late;
        due = due.plus(interval.multipliedBy(late));
      }
    }
  }

  /// Stops writing after the current row. Any thread can call it, and the rows can still be read
  /// back.
  public void stop() {
    stopped = true;
  }

  /// Waits until the given time. Returns false if the writer was stopped.
  private boolean waitFor(Duration time) throws InterruptedException {
    while (!stopped && clock.now().compareTo(time) < 0) {
      Duration soon = clock.now().plus(STOP_CHECK_INTERVAL);
      clock.sleepUntil(soon.compareTo(time) < 0 ? soon : time);
    }
    return !stopped;
  }

  private ProbeSlot writeOne(long number) {
    long at = elapsed().toMillis();
    boolean acknowledged = false;
    try {
      connected().write(run, number);
      acknowledged = true;
    } catch (ProbeException _) {
      // The failure is the measurement: the row is recorded as not acknowledged.
      disconnect();
    }
    return new ProbeSlot(number, at, elapsed().toMillis() - at, acknowledged);
  }

  /// Reads the rows back and compares them with the attempts.
  ///
  /// @param timeout how long to retry while the database is unavailable
  /// @throws ProbeException if the database stayed unavailable
  public ProbeResult readBack(Duration timeout) throws ProbeException, InterruptedException {
    Duration end = clock.now().plus(timeout);
    while (true) {
      try {
        return ProbeResult.of(slots, skipped, connected().present(run));
      } catch (ProbeException e) {
        disconnect();
        if (clock.now().compareTo(end) >= 0) {
          throw e;
        }
        clock.sleepUntil(clock.now().plusSeconds(1));
      }
    }
  }

  /// Drops the table, with the rows of all runs. If another run is still writing, that run drops
  /// it.
  public void dropTable() throws ProbeException {
    connected().endRun(run);
  }

  private ProbeConnection connected() throws ProbeException {
    if (connection.isEmpty()) {
      connection = Optional.of(target.open());
    }
    return connection.get();
  }

  private Duration elapsed() {
    return clock.now().minus(begun);
  }

  private void disconnect() {
    connection.ifPresent(ProbeConnection::close);
    connection = Optional.empty();
  }

  /// Closes the connection and the target.
  @Override
  public void close() {
    disconnect();
    target.close();
  }
}
