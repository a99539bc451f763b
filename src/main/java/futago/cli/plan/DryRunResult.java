package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.engine.Confirmations;
import futago.engine.EventListener;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.operation.ClusterContext;
import futago.operation.OperationRun;
import futago.operation.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The result of a dry run on both hosts.
///
/// @param found the check result for each step and node, in plan order
/// @param outcome whether a real run could start
public record DryRunResult(List<RunEvent.Checked> found, RunOutcome outcome) {
  /// Checks the steps of a proposal on the hosts.
  public static DryRunResult run(ClusterContext cluster, Proposal.Ready proposal) {
    var found = new ArrayList<RunEvent.Checked>();
    EventListener collector =
        event -> {
          if (event instanceof RunEvent.Checked checked) {
            found.add(checked);
          }
        };
    RunOutcome outcome =
        new OperationRun(cluster, "dry run", Optional.empty()).dryRun(proposal, collector);
    return new DryRunResult(found, outcome);
  }

  /// Requires that a real run could start.
  ///
  /// @throws CliFailure with the conflicts or failures that would stop it
  void requireRunnable() throws CliFailure {
    switch (outcome) {
      case RunOutcome.Done _ -> {}
      case RunOutcome.Refused refused ->
          throw new CliFailure(
              ExitStatus.REFUSED,
              refused.refusals().stream()
                  .map(each -> CliError.of(each.conflict().found()))
                  .toList());
      case RunOutcome.Failed failed ->
          throw new CliFailure(
              ExitStatus.FAILED,
              failed.failures().stream()
                  .map(each -> CliError.of(each.what(), each.remedy()))
                  .toList());
      case RunOutcome.Cancelled _ ->
          throw new CliFailure(ExitStatus.CANCELLED, "cli.failure.cancelled");
    }
  }

  /// Prints the conflicts that the tokens confirm, for a prompt that follows.
  ///
  /// @return confirmations that cover these conflicts only in the state that was printed
  Confirmations show(Cli cli, Set<String> tokens, Consumer<String> print) {
    List<StepState.Conflict> conflicts =
        found.stream()
            .map(RunEvent.Checked::state)
            .filter(StepState.Conflict.class::isInstance)
            .map(StepState.Conflict.class::cast)
            .filter(conflict -> tokens.contains(conflict.subject()))
            .distinct()
            .toList();
    conflicts.forEach(conflict ->
        print.accept(cli.text("operation.erasing", conflict.subject(), conflict.found())));
    return Confirmations.of(tokens).asShown(conflicts);
  }

  /// The steps that are not yet satisfied on every node.
  public Set<StepId> todo() {
    return found.stream()
        .filter(checked -> !(checked.state() instanceof StepState.Satisfied))
        .map(RunEvent.Checked::step)
        .collect(Collectors.toSet());
  }
}
