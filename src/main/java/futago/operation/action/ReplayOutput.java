package futago.operation.action;

import futago.command.Action;
import futago.engine.StepFailure;
import futago.text.Message;

/// Explains a start that has failed while the agent was replaying the WAL archive.
final class ReplayOutput extends ClusterOutput {
  @Override
  public StepFailure explain(StepFailure failure, Action action) {
    String node = failure.node();
    return new TimelineOutcome(node, lastLine(failure.error(), failure.output()))
        .failure()
        .map(why ->
            failure.explainedAs(
                Message.of("timeline.failed", node, why), Message.of("timeline.failed.cure", node)))
        .orElseGet(() -> super.explain(failure, action));
  }
}
