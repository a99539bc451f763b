package futago.engine;

import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;

/// Evaluates the guards of a step, and waits for their retryable obstacles to clear.
///
/// @param remote the node that events and failures are attributed to
record GuardWaiter(StepId step, MeteredNode remote, RunContext context) {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  void await(Guard guard) throws StepFailedException, StoppedException, InterruptedException {
    var waiter = new ConditionWaiter(context);
    var reported = new HashSet<String>();
    Instant start = context.reporter().now();
    while (true) {
      boolean lastChance = context.reporter().since(start).compareTo(guard.timeout()) >= 0;
      Optional<Guard.Obstacle> found = guard.evaluate();
      if (found.isEmpty()) {
        return;
      }
      Guard.Obstacle obstacle = found.get();
      if (lastChance || !obstacle.retryable()) {
        throw context
            .failures()
            .explained(step, remote.name(), Optional.empty(), obstacle.what(), obstacle.remedy());
      }
      // Report each kind of obstacle once, because its figures can change with every poll.
      if (reported.add(obstacle.what().key())) {
        Message why = context.reporter().masker().message(obstacle.what());
        waiter.reportDelay(step, remote.name(), Message.of("engine.delay.guard", why));
      }
      waiter.pause(POLL_INTERVAL, remote, context.cancellation()::requested);
    }
  }
}
