package futago.engine;

import futago.command.WaitFor;
import futago.platform.Completion;
import futago.remote.CommandResult;
import futago.remote.RemoteException;
import futago.remote.WaitPoll;
import futago.text.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Polls a node until a condition holds, its timeout expires or it stalls.
record ConditionWaiter(RunContext context) {
  /// @param onPoll receives the result of each completed poll
  void until(
      WaitFor wait,
      StepId step,
      MeteredNode remote,
      BooleanSupplier stop,
      Consumer<CommandResult> onPoll)
      throws StepFailedException, StoppedException, InterruptedException {
    String node = remote.name();
    Instant start = context.reporter().now();
    Duration advancedAt = Duration.ZERO;
    Optional<CommandResult> last = Optional.empty();
    Optional<Completion> lastProgress = Optional.empty();
    Optional<String> lastPosition = Optional.empty();
    Optional<Message> lastHolder = Optional.empty();
    for (int attempt = 1; ; attempt++) {
      if (stop.getAsBoolean()) {
        throw new StoppedException();
      }
      Duration elapsed = context.reporter().since(start);
      Optional<CommandResult> polled = poll(wait, step, remote, elapsed);
      Duration took = context.reporter().since(start).minus(elapsed);
      polled.ifPresent(onPoll);
      if (polled.isPresent() && polled.get().succeeded()) {
        return;
      }
      if (polled.isPresent()) {
        last = polled;
      }
      Optional<Completion> progress =
          polled.map(CommandResult::output).flatMap(ProgressReader::read);
      Optional<String> position =
          polled.map(CommandResult::output).flatMap(ProgressReader::position);
      if (position.isPresent() && !position.equals(lastPosition)) {
        lastPosition = position;
        advancedAt = elapsed;
      }
      if (progress.isPresent() && !progress.equals(lastProgress)) {
        lastProgress = progress;
        reportProgress(step, node, progress.get());
      }
      Optional<Message> holder =
          polled.flatMap(result -> context.failures().lockHeld(node, wait, result));
      if (holder.isPresent() && !holder.equals(lastHolder)) {
        lastHolder = holder;
        reportDelay(step, node, holder.get());
      }
      Duration waited = context.reporter().since(start);
      if (waited.compareTo(wait.timeout()) >= 0) {
        throw context.failures().timeout(step, node, wait, last);
      }
      if (waited.minus(advancedAt).compareTo(wait.stallLimit()) >= 0) {
        throw context.failures().stall(step, node, wait, last);
      }
      pause(wait.pauseAfter(attempt, took), remote, stop);
    }
  }

  /// Sleeps between two commands, and throws if the run was canceled or another node failed in the
  /// meantime.
  void pause(Duration time, MeteredNode remote, BooleanSupplier stop)
      throws StoppedException, InterruptedException {
    remote.meter().began();
    try {
      if (context.cancellation().pause(time) || stop.getAsBoolean()) {
        throw new StoppedException();
      }
    } finally {
      remote.meter().ended();
    }
  }

  /// Reports why a step is delayed on a node.
  void reportDelay(StepId step, String node, Message why) {
    context.reporter().emit(at -> new RunEvent.Delayed(at, step, node, why));
  }

  /// Reports the progress of a step on a node.
  void reportProgress(StepId step, String node, Completion progress) {
    context
        .reporter()
        .emit(at -> new RunEvent.Progressed(at, step, node, progress.percent(), progress.left()));
  }

  private Optional<CommandResult> poll(
      WaitFor wait, StepId step, MeteredNode remote, Duration elapsed)
      throws StepFailedException, InterruptedException {
    try {
      return WaitPoll.poll(remote, wait, elapsed);
    } catch (RemoteException e) {
      throw context.failures().remote(step, remote.name(), Optional.of(wait), "", e);
    }
  }
}
