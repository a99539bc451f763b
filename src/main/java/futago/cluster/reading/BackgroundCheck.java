package futago.cluster.reading;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/// A check that might take seconds, and is therefore repeated in the background while the cluster
/// is polled. Not thread-safe.
///
/// @param <T> its result
final class BackgroundCheck<T> {
  private static final Duration AFTER_SUCCESS = Duration.ofSeconds(10);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);

  private final InstantSource clock;
  private final Predicate<T> isSuccess;
  private final Duration lifetime;
  private Object situation = "";
  private Optional<Finished<T>> latest = Optional.empty();
  private Optional<FutureTask<Finished<T>>> running = Optional.empty();

  private record Finished<T>(T result, Instant time) {}

  /// @param lifetime how long a result counts if it cannot be renewed
  BackgroundCheck(InstantSource clock, Predicate<T> isSuccess, Duration lifetime) {
    this.lifetime = lifetime;
    this.clock = clock;
    this.isSuccess = isSuccess;
  }

  /// Starts the check if it is due.
  ///
  /// @param current what the result depends on; a result for another situation is discarded
  void renew(Object current, Callable<T> check) throws InterruptedException {
    if (!current.equals(situation)) {
      cancel();
      situation = current;
    }
    // Collects a check that has finished since the last poll.
    result(System.nanoTime());
    if (running.isEmpty()
        && latest
            .filter(last ->
                isYoungerThan(last, isSuccess.test(last.result()) ? AFTER_SUCCESS : AFTER_FAILURE))
            .isEmpty()) {
      var task = new FutureTask<>(() -> new Finished<>(check.call(), clock.instant()));
      running = Optional.of(task);
      Thread.ofVirtual().name("background check").start(task);
    }
  }

  /// The latest result. Waits for the running check only if there is no valid one.
  ///
  /// @param deadline in terms of [System#nanoTime]
  Optional<T> result(long deadline) throws InterruptedException {
    if (running.isPresent()) {
      try {
        long wait = valid().isPresent() ? 0 : Math.max(0, deadline - System.nanoTime());
        latest = Optional.of(running.get().get(wait, TimeUnit.NANOSECONDS));
        running = Optional.empty();
      } catch (TimeoutException stillRunning) {
        return valid();
      } catch (ExecutionException e) {
        throw new IllegalStateException(e.getCause());
      }
    }
    return valid();
  }

  /// Stops the check and discards its result.
  void cancel() {
    running.ifPresent(task -> task.cancel(true));
    running = Optional.empty();
    latest = Optional.empty();
  }

  private Optional<T> valid() {
    return latest.filter(last -> isYoungerThan(last, lifetime)).map(Finished::result);
  }

  private boolean isYoungerThan(Finished<T> finished, Duration age) {
    return Duration.between(finished.time(), clock.instant()).abs().compareTo(age) < 0;
  }
}
