package futago.command;

import futago.text.Message;
import java.time.Duration;

/// Waits until a condition holds on a node. The probe is read-only, and exit status 0 means that
/// the condition holds. On a timeout, its last output is shown to the user.
///
/// @param what describes the condition, for the slide and the failure message
/// @param probe the command to poll until it succeeds
/// @param timeout the timeout
/// @param pause the maximum interval between polls, unless the node responds slowly
/// @param stallLimit how long the progress in the probe's output may stay the same, or be absent
public record WaitFor(
    Message what, Run probe, Duration timeout, Duration pause, Duration stallLimit)
    implements Action {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  public WaitFor(Message what, Run probe, Duration timeout, Duration pause) {
    this(what, probe, timeout, pause, timeout);
  }

  /// Creates a wait that backs off to one poll per second.
  public static WaitFor until(Message what, Run probe, Duration timeout) {
    return new WaitFor(what, probe, timeout, Duration.ofSeconds(1));
  }

  /// Creates a wait for a resynchronization, which fails only when that stops progressing. A reboot
  /// of the standby takes less than the limit.
  public static WaitFor untilSynchronized(Message what, Run probe) {
    return until(what, probe, Run.NO_DEADLINE).withStallLimit(Duration.ofMinutes(10));
  }

  /// Returns this wait for a probe whose output shows the progress of a long operation.
  public WaitFor withStallLimit(Duration limit) {
    return new WaitFor(what, probe, timeout, pause, limit);
  }

  /// Returns the delay before the next poll. Conditions often hold almost immediately, so the delay
  /// starts short and doubles. A node that responds slowly is busy, so the delay is at least as
  /// long as the last poll took, up to 5 seconds.
  ///
  /// @param attempt the 1-based number of the last poll
  /// @param took the duration of the last poll
  public Duration pauseAfter(int attempt, Duration took) {
    Duration growing = least(FIRST_PAUSE.multipliedBy(1L << Math.min(attempt - 1, 20)), pause);
    Duration busy = least(took, LONGEST_PAUSE);
    return growing.compareTo(busy) > 0 ? growing : busy;
  }

  private static Duration least(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
