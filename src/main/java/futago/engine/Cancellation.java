package futago.engine;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Tracks the user's requests to cancel. The first request lets running commands finish; the second
/// aborts them immediately.
final class Cancellation {
  private final CountDownLatch requestLatch = new CountDownLatch(1);
  private final FanOut fanOut = new FanOut();
  private final double pace;

  /// Creates an instance with no pending request.
  ///
  /// @param pace the speed of the run's clock relative to real time
  Cancellation(double pace) {

    this.pace = pace;
  }

  /// Runs the tasks that the second request aborts.
  FanOut fanOut() {
    return fanOut;
  }

  synchronized void request() {
    if (requested()) {
      fanOut.interrupt();
    }
    requestLatch.countDown();
  }

  boolean requested() {
    return requestLatch.getCount() == 0;
  }

  /// Sleeps for the given time, or until cancellation is requested.
  ///
  /// @param time measured on the run's clock
  /// @return whether cancellation was requested
  boolean pause(Duration time) throws InterruptedException {
    return requestLatch.await((long) (time.toNanos() / pace), TimeUnit.NANOSECONDS);
  }
}
