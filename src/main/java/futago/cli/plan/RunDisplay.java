package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.progress.Progress;
import futago.engine.RunOutcome;
import futago.text.Message;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// How a command shows a run.
interface RunDisplay {
  /// Shows what the user should see of the plan before confirming it.
  void preview();

  /// Starts to display the events.
  Progress progress();

  /// Prints the outcome.
  ///
  /// @param conclusion the operation's own words after a success, or its advice otherwise
  /// @throws CliFailure if this display reports the outcome as an error
  void conclude(RunOutcome outcome, Optional<Path> journal, List<Message> conclusion)
      throws CliFailure;

  /// Returns the Ctrl-C handler. The first Ctrl-C stops after the running commands, and the second
  /// stops immediately.
  static Runnable stopping(Cli cli, Runnable cancel, Progress progress) {
    var stopping = new AtomicBoolean();
    return () -> {
      progress.note(cli.text(stopping.getAndSet(true) ? "cli.stop.at-once" : "cli.stop.soon"));
      cancel.run();
    };
  }

  /// Returns the exit status for an outcome.
  static int exitStatus(RunOutcome outcome) {
    return switch (outcome) {
      case RunOutcome.Done _ -> ExitStatus.DONE;
      case RunOutcome.Failed _ -> ExitStatus.FAILED;
      case RunOutcome.Refused _ -> ExitStatus.REFUSED;
      case RunOutcome.Cancelled _ -> ExitStatus.CANCELLED;
    };
  }
}
