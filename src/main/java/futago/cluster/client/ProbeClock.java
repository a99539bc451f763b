package futago.cluster.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// The probe's monotonic clock, which changes to the system time do not affect.
public interface ProbeClock {
  /// The time since an arbitrary origin.
  Duration now();

  /// Sleeps until the given time, and returns immediately if it has passed.
  void sleepUntil(Duration time) throws InterruptedException;

  /// The clock that is based on `System.nanoTime`.
  ProbeClock REAL =
      new ProbeClock() {
        @Override
        public Duration now() {
          return Duration.ofNanos(System.nanoTime());
        }

        @Override
        public void sleepUntil(Duration time) throws InterruptedException {
          TimeUnit.NANOSECONDS.sleep(time.minus(now()).toNanos());
        }
      };
}
