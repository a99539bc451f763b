package futago.operation.action;

import futago.command.Action;
import futago.engine.StepFailure;
import futago.remote.CommandResult;
import futago.text.Message;
import java.util.List;
import java.util.stream.Stream;

/// Reads the codes that `futago-storage make-room` prints, and keeps them for the final report.
final class FreeSpaceOutput extends ClusterOutput {
  private volatile StorageOutput codes = new StorageOutput(List.of());

  @Override
  public boolean hides(String line) {
    return true;
  }

  /// Reports what occupies the disk after a failure. After a success, the conclusion does that.
  @Override
  public List<Message> notices(CommandResult result) {
    codes =
        new StorageOutput(Stream.concat(result.output().lines(), result.error().lines()).toList());
    return result.succeeded() ? List.of() : report();
  }

  @Override
  public StepFailure explain(StepFailure failure, Action action) {
    return codes
        .failure(failure.node())
        .map(why -> failure.explainedAs(why.what(), why.remedy()))
        .orElseGet(() -> super.explain(failure, action));
  }

  List<Message> report() {
    return new FreeSpaceReport(codes).lines();
  }
}
