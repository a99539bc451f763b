package futago.ui.home;

import futago.engine.JournalReader;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.StepId;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The outcome of a cluster's last run.
///
/// @param at the time of the run's last event
/// @param what a description of the outcome
public record LastRun(Instant at, Message what) {

  /// Reads the cluster's latest journal. Do not call on the JavaFX thread.
  ///
  /// @param state the directory of the journals
  public static Optional<LastRun> of(Path state, String cluster) {
    try {
      Optional<Path> journal = JournalReader.latest(state, cluster);
      return journal.isEmpty() ? Optional.empty() : last(JournalReader.read(journal.get()));
    } catch (IOException notReadable) {
      // The cluster can be opened without its journal.
      return Optional.empty();
    }
  }

  /// Derives the outcome from a run's events. An aborted run has no final event.
  private static Optional<LastRun> last(List<RunEvent> events) {
    if (events.isEmpty()) {
      return Optional.empty();
    }
    RunEvent end = events.getLast();
    if (end instanceof RunEvent.RunFinished finished) {
      return Optional.of(new LastRun(end.at(), describe(finished.outcome())));
    }
    return events.reversed().stream()
        .filter(RunEvent.Started.class::isInstance)
        .map(RunEvent.Started.class::cast)
        .findFirst()
        .map(started -> new LastRun(end.at(), stopped(started.step())));
  }

  private static Message describe(RunOutcome outcome) {
    return switch (outcome) {
      case RunOutcome.Done _ -> Message.of("ui.recent.done");
      case RunOutcome.Failed failed ->
          Message.of("ui.recent.failed", title(failed.failures().getFirst().step()));
      case RunOutcome.Refused refused ->
          Message.of("ui.recent.refused", title(refused.refusals().getFirst().step()));
      case RunOutcome.Cancelled cancelled -> stopped(cancelled.next());
    };
  }

  private static Message stopped(StepId step) {
    return Message.of("ui.recent.stopped", title(step));
  }

  private static Message title(StepId step) {
    return step.title();
  }
}
