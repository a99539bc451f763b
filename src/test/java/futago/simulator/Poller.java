package futago.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

/// Paces a polling loop: 20 ms between polls, with a timeout of one minute.
final class Poller {
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();

  /// Sleeps until the next poll, or fails if the timeout has expired.
  ///
  /// @param missed the format string of the failure message, filled in with `arguments`
  void pause(String missed, Object... arguments) throws InterruptedException {
    assertThat(System.nanoTime()).as(missed, arguments).isLessThan(end);
    Thread.sleep(PAUSE);
  }
}
