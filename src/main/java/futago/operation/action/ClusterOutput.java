package futago.operation.action;

import futago.cluster.model.Finding;
import futago.command.Action;
import futago.command.WaitFor;
import futago.engine.OutputReader;
import futago.engine.StepFailure;
import futago.remote.CommandResult;
import java.util.Optional;

/// Reads the output of commands that act on a running cluster. A failure is reported in one line,
/// with a remedy that points to the cluster status.
public class ClusterOutput implements OutputReader {
  @Override
  public Optional<String> pollLine(CommandResult poll) {
    return Optional.of(lastLine(poll.error(), poll.output())).filter(line -> !line.isEmpty());
  }

  @Override
  public StepFailure explain(StepFailure failure, Action action) {
    if (failure.isConnectionFailure()) {
      return failure;
    }
    String line = lastLine(failure.error(), failure.output());
    Finding why =
        action instanceof WaitFor wait
            ? Finding.of(
                "cluster.failed.wait",
                failure.node(),
                wait.what(),
                wait.timeout().toSeconds(),
                line)
            : Finding.of(
                "cluster.failed.command", failure.node(), failure.status().orElseThrow(), line);
    return failure.explainedAs(why.what(), why.remedy());
  }

  /// Returns the last non-blank line of standard error, or of standard output if standard error is
  /// blank.
  static String lastLine(String error, String output) {
    return (error.isBlank() ? output : error)
        .lines()
        .filter(line -> !line.isBlank())
        .reduce("", (_, line) -> line.strip().replaceAll("\\p{Cntrl}+", " "));
  }
}
