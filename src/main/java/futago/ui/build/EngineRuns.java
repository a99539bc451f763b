package futago.ui.build;

import futago.command.Run;
import futago.engine.EventListener;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.log.DebugLog;
import futago.operation.ClusterContext;
import futago.operation.OperationRun;
import futago.operation.Proposal;
import futago.operation.build.Apply;
import futago.text.Message;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs the steps that the user selects from the plan of {@link Apply}.
///
/// @param state the directory for the journals
public record EngineRuns(ClusterContext cluster, Plan plan, Path state) implements Runs {
  @Override
  public Run begin(
      RunOptions options,
      boolean dryRun,
      EventListener listener,
      Consumer<Optional<Message>> ended) {
    var run = new OperationRun(cluster, Apply.NAME, Optional.of(state));
    Proposal.Ready selected = Proposal.ready(plan, List.of()).withOptions(options);
    Runnable work =
        dryRun ? () -> run.dryRun(selected, listener) : () -> run.execute(selected, listener);
    Thread.ofPlatform()
        .daemon()
        .name("futago-run")
        .start(() -> ended.accept(errorOf(work).or(run::journalProblem)));
    return run::cancel;
  }

  private static Optional<Message> errorOf(Runnable work) {
    try {
      work.run();
      return Optional.empty();
    } catch (RuntimeException | Error e) {
      return Optional.of(DebugLog.internalError(e));
    }
  }
}
