package futago.stage.backup;

import futago.command.Action;
import futago.engine.OutputReader;
import futago.engine.StepFailure;
import futago.platform.program.BackupCause;
import futago.platform.program.BackupProgram;
import futago.remote.CommandResult;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.util.List;
import java.util.Optional;

/// Interprets the output of `futago-backup`.
final class BackupOutput implements OutputReader {
  private BackupOutput() {}

  /// Starts a step that runs `futago-backup`.
  static StepBuilder step(String id) {
    return StepBuilder.of(id).readBy(new BackupOutput());
  }

  @Override
  public Optional<Message> delay(String line) {
    return BackupProgram.waitMessage(line);
  }

  /// Returns the program's results. For example, only the node knows the name under which a table
  /// was restored.
  @Override
  public List<Message> notices(CommandResult result) {
    return result.output().lines().flatMap(line -> BackupProgram.result(line).stream()).toList();
  }

  @Override
  public StepFailure explain(StepFailure failure, Action action) {
    return BackupProgram.errorMessage(failure.error())
        .map(error -> failure.explainedAs(failure.what(), BackupCause.of(error).on(failure.node())))
        .orElse(failure);
  }
}
