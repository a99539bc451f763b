package futago.ui.probe;

import futago.cluster.client.ProbeClock;
import futago.cluster.client.ProbeException;
import futago.cluster.client.ProbeResult;
import futago.cluster.client.ProbeTarget;
import futago.cluster.client.RowWriter;
import futago.log.DebugLog;
import futago.text.Message;
import futago.ui.theme.Value;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;

/// A test client that measures downtime in the background. Use on the JavaFX thread only; the
/// client writes on its own thread.
public final class ProbeModel {
  private static final Duration READ_BACK_TIMEOUT = Duration.ofMinutes(2);

  /// Effectively unlimited: the probe runs until it is stopped.
  private static final Duration LONGEST = Duration.ofDays(365);

  private final ProbeTarget target;
  private final ProbeClock time;
  private final Duration pace;
  private final InstantSource clock;
  private final Executor fxExecutor;
  private final TimelineModel timeline;
  private final Value<State> state = new Value<>(new State.Off());
  private Optional<Thread> worker = Optional.empty();
  private volatile Optional<RowWriter> probe = Optional.empty();
  private volatile boolean stopping;

  /// The state of the probe.
  public sealed interface State {
    /// The probe has not run yet.
    record Off() implements State {}

    /// The client is connecting.
    record Starting() implements State {}

    /// The client is writing rows.
    record Running() implements State {}

    /// The client is reading its rows back.
    record Reading() implements State {}

    /// The probe has finished.
    record Finished(ProbeResult result) implements State {}

    /// The database was unreachable at the start or at the end, or there was an internal error.
    record Failed(Message reason) implements State {}
  }

  /// @param target the database to write to
  /// @param time the client's clock
  /// @param pace the interval between rows
  /// @param clock provides a unique id for each run
  /// @param fxExecutor schedules a task on the JavaFX thread
  public ProbeModel(
      ProbeTarget target,
      ProbeClock time,
      Duration pace,
      InstantSource clock,
      Executor fxExecutor) {
    this.target = target;
    this.time = time;
    this.pace = pace;
    this.clock = clock;
    this.fxExecutor = fxExecutor;
    this.timeline = new TimelineModel(fxExecutor);
  }

  public ReadOnlyObjectProperty<State> state() {
    return state;
  }

  /// The interval between rows.
  Duration pace() {
    return pace;
  }

  /// The availability timeline.
  public TimelineModel timeline() {
    return timeline;
  }

  /// Whether the probe is running.
  public boolean isBusy() {
    return worker.isPresent();
  }

  /// Starts the probe, unless it is running.
  public void start() {
    if (isBusy()) {
      return;
    }
    stopping = false;
    timeline.clear();
    state.set(new State.Starting());
    Thread thread = Thread.ofPlatform().daemon().name("futago-probe").unstarted(this::measure);
    worker = Optional.of(thread);
    thread.start();
  }

  /// Stops writing, and then counts the rows.
  public void stop() {
    stopping = true;
    probe.ifPresent(RowWriter::stop);
  }

  /// Aborts without counting the rows. Drops the table if that is possible immediately.
  public void close() {
    stop();
    worker.ifPresent(Thread::interrupt);
  }

  /// Forgets the last measurement, unless the probe is running.
  public void forget() {
    if (!isBusy()) {
      timeline.clear();
      state.set(new State.Off());
    }
  }

  private void measure() {
    try (var writing = new RowWriter(target, time, clock.instant().toEpochMilli())) {
      probe = Optional.of(writing);
      if (stopping) {
        writing.stop();
      }
      setState(new State.Running());
      writing.write(LONGEST, pace, timeline::row);
      setState(new State.Reading());
      ProbeResult result = writing.readBack(READ_BACK_TIMEOUT);
      writing.dropTable();
      end(new State.Finished(result));
    } catch (ProbeException e) {
      end(new State.Failed(Message.of("ui.probe.failed", e.getMessage())));
    } catch (InterruptedException e) {
      end(new State.Off());
    } catch (RuntimeException | Error e) {
      end(new State.Failed(DebugLog.internalError(e)));
    }
  }

  private void setState(State next) {
    fxExecutor.execute(() -> state.set(next));
  }

  private void end(State last) {
    probe = Optional.empty();
    fxExecutor.execute(() -> {
      worker = Optional.empty();
      state.set(last);
    });
  }
}
