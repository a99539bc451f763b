package futago.simulator.machine;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// The simulation's clock. It runs at real time or a multiple of it, so that a ten-minute demo can
/// take half a minute.
public final class SimClock extends Clock {
  private final AtomicReference<Rate> rate;
  private volatile Duration ahead = Duration.ZERO;

  /// The mapping from real to simulated time since the last speed change, shared by all clocks of a
  /// simulation.
  private record Rate(Instant start, long startNanos, double speed) {
    Rate {
      if (!(speed > 0)) {
        throw new IllegalArgumentException("time must go on: " + speed);
      }
    }

    Instant at(long nanos) {
      return start.plusNanos((long) ((nanos - startNanos) * speed));
    }
  }

  /// @param start the current simulated time
  /// @param speed simulated seconds per real second; 1 for real time
  public SimClock(Instant start, double speed) {
    this(new AtomicReference<>(new Rate(start, System.nanoTime(), speed)));
  }

  private SimClock(AtomicReference<Rate> rate) {
    this.rate = rate;
  }

  /// Creates a clock for one machine. It shows the simulation's time until it is given an offset.
  public SimClock own() {
    return new SimClock(rate);
  }

  /// Sets this clock's offset.
  ///
  /// @param time how far it is ahead of the simulation's time; negative if it is behind
  public void ahead(Duration time) {
    ahead = time;
  }

  /// Simulated seconds per real second.
  public double speed() {
    return rate.get().speed();
  }

  /// Changes the speed of all clocks in the simulation. Waits already in progress keep their
  /// real-time deadlines.
  public void speed(double speed) {
    long now = System.nanoTime();
    rate.updateAndGet(old -> new Rate(old.at(now), now, speed));
  }

  /// Sleeps for a simulated duration.
  public void sleep(Duration time) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(real(time).toNanos());
  }

  /// Converts a simulated duration to real time.
  public Duration real(Duration time) {
    return Duration.ofNanos((long) (time.toNanos() / speed()));
  }

  @Override
  public Instant instant() {
    return rate.get().at(System.nanoTime()).plus(ahead);
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  /// Returns a view of this running clock in another time zone.
  @Override
  public Clock withZone(ZoneId zone) {
    InstantSource running = () -> instant();
    return running.withZone(zone);
  }
}
