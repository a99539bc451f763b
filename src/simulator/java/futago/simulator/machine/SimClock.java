package futago.simulator.machine;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// The time of a simulated world: runs as real time does, or a number of times as fast, so that a
/// demo of ten minutes takes half a one.
public final class SimClock extends Clock {
  private final AtomicReference<Rate> rate;
  private volatile Duration ahead = Duration.ZERO;

  /// How all clocks of a world have gone since some moment.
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

  /// @param start the world's time now
  /// @param speed how many of its seconds go by in a real one; 1 for real time
  public SimClock(Instant start, double speed) {
    this(new AtomicReference<>(new Rate(start, System.nanoTime(), speed)));
  }

  private SimClock(AtomicReference<Rate> rate) {
    this.rate = rate;
  }

  /// A machine's own clock in the same world: it shows the same time until it is set.
  public SimClock own() {
    return new SimClock(rate);
  }

  /// Sets it.
  ///
  /// @param time how much it is ahead of the world's; negative if it is behind
  public void ahead(Duration time) {
    ahead = time;
  }

  /// How many of its seconds go by in a real one.
  public double speed() {
    return rate.get().speed();
  }

  /// Lets all clocks of the world go on at another speed. What is being waited for already comes
  /// when it would have come.
  public void speed(double speed) {
    long now = System.nanoTime();
    rate.updateAndGet(old -> new Rate(old.at(now), now, speed));
  }

  /// Waits as long as the given time takes in this world.
  public void sleep(Duration time) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(real(time).toNanos());
  }

  /// How long a time of this world really takes.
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

  /// The zone of a simulated world is UTC.
  @Override
  public Clock withZone(ZoneId zone) {
    return Clock.fixed(instant(), zone);
  }
}
