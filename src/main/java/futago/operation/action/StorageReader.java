package futago.operation.action;

import futago.command.Action;
import futago.engine.StepFailure;
import futago.remote.CommandResult;
import futago.text.Message;
import java.util.List;
import java.util.stream.Stream;

/// Reads the codes that `futago-storage` prints, explains a failure from them, and keeps them for
/// the steps that follow.
public class StorageReader extends ClusterOutput {
  private volatile StorageOutput codes = new StorageOutput(List.of());

  /// Returns the codes of the last command that finished.
  public final StorageOutput codes() {
    return codes;
  }

  /// Returns the notices for the user from those codes.
  protected List<Message> noticesAfter(boolean success) {
    return List.of();
  }

  @Override
  public final boolean hides(String line) {
    return true;
  }

  @Override
  public final List<Message> notices(CommandResult result) {
    codes =
        new StorageOutput(Stream.concat(result.output().lines(), result.error().lines()).toList());
    return noticesAfter(result.succeeded());
  }

  @Override
  public final StepFailure explain(StepFailure failure, Action action) {
    return codes
        .failure(failure.node())
        .map(why -> failure.explainedAs(why.what(), why.remedy()))
        .orElseGet(() -> super.explain(failure, action));
  }
}
