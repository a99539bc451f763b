package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.progress.Progress;
import futago.engine.Plan;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.Step;
import futago.operation.OperationResult;
import futago.slide.SlideText;
import futago.spec.FenceSecretMask;
import futago.spec.NodeSpec;
import futago.text.Message;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Shows a short operation as its commands, their output and a one-line result.
///
/// @param fullScripts whether to show scripts in full instead of summarizing them
record CommandDisplay(Cli cli, Plan plan, boolean fullScripts) implements RunDisplay, Progress {
  @Override
  public void preview() {
    var text = new SlideText(cli.texts(), fullScripts);
    for (Step step : plan.steps()) {
      for (NodeSpec node : plan.nodesOf(step)) {
        if (!step.actions(node).isEmpty()) {
          cli.out(cli.text("cli.cluster.commands", node.name()));
          text.work(FenceSecretMask.of(plan.spec()).actions(step.actions(node)))
              .forEach(line -> cli.out(cli.style().faint(line)));
        }
      }
    }
  }

  @Override
  public Progress progress() {
    return this;
  }

  @Override
  public void onEvent(RunEvent event) {
    if (event instanceof RunEvent.OutputLine output) {
      cli.out("  " + output.line());
    } else if (event instanceof RunEvent.Noticed notice) {
      cli.out(cli.texts().format(notice.what()));
    }
  }

  @Override
  public void note(String line) {
    cli.err(line);
  }

  @Override
  public void close() {}

  @Override
  public void conclude(RunOutcome outcome, Optional<Path> journal, List<Message> conclusion)
      throws CliFailure {
    for (int i = 0; i < conclusion.size(); i++) {
      boolean isSummary = i == 0 && outcome instanceof RunOutcome.Done;
      cli.out(
          isSummary
              ? cli.text("cli.cluster.done", conclusion.get(i), seconds(outcome))
              : cli.texts().format(conclusion.get(i)));
    }
    switch (outcome) {
      case RunOutcome.Done _ -> {}
      case RunOutcome.Refused refused ->
          throw OperationRunner.failure(ExitStatus.REFUSED, OperationResult.reasonFor(refused));
      case RunOutcome.Failed failed ->
          throw OperationRunner.failure(ExitStatus.FAILED, OperationResult.reasonFor(failed));
      case RunOutcome.Cancelled _ ->
          throw new CliFailure(ExitStatus.CANCELLED, "cli.failure.cancelled");
    }
  }

  private static String seconds(RunOutcome outcome) {
    return "%.1f".formatted(outcome.summary().duration().toMillis() / 1000.0);
  }
}
