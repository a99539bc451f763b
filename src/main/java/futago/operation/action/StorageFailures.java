package futago.operation.action;

import futago.command.Action;
import futago.engine.StepFailure;

/// Explains a failure of `futago-storage` from the code that it has printed.
final class StorageFailures extends ClusterOutput {
  @Override
  public StepFailure explain(StepFailure failure, Action action) {
    return new StorageOutput(failure.output().lines().toList())
        .failure(failure.node())
        .map(why -> failure.explainedAs(why.what(), why.remedy()))
        .orElseGet(() -> super.explain(failure, action));
  }
}
