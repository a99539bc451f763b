package futago.ui.probe;

import futago.cluster.client.FakeDatabase;
import futago.cluster.client.ProbeClock;
import futago.cluster.client.ProbeConnection;
import futago.cluster.client.ProbeException;
import futago.cluster.client.ProbeTarget;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// A fake database whose clock runs without delay up to a set time, then pauses until released.
public final class HeldDatabase implements ProbeTarget, ProbeClock {
  private final FakeDatabase database = new FakeDatabase();
  private final CountDownLatch held = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);
  private volatile Duration moment = Duration.ZERO;

  public FakeDatabase database() {
    return database;
  }

  /// Sets the time at which the clock pauses.
  public void holdAt(Duration time) {
    moment = time;
  }

  /// Waits until the clock has paused.
  public void awaitHeld() {
    try {
      if (!held.await(30, TimeUnit.SECONDS)) {
        throw new AssertionError("nobody waits for " + moment);
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /// Resumes the clock.
  public void letGo() {
    released.countDown();
  }

  @Override
  public ProbeConnection open() throws ProbeException {
    return database.open();
  }

  @Override
  public Duration now() {
    return database.now();
  }

  @Override
  public void sleepUntil(Duration time) throws InterruptedException {
    if (!moment.isZero() && time.compareTo(moment) >= 0) {
      held.countDown();
      released.await();
    }
    database.sleepUntil(time);
  }
}
