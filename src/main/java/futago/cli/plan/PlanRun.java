package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.progress.Progress;
import futago.engine.EventListener;
import futago.engine.Journal;
import futago.engine.NoSuchStepException;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.Runner;
import futago.operation.build.Site;
import futago.remote.RemoteNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs an installation or removal: shows progress, writes the journal, handles Ctrl-C and prints
/// the outcome.
///
/// @param settings the output options
/// @param nodes the connections, by node name
/// @param plan the plan
/// @param options the steps to run, and what may be overwritten
/// @param resumeCommand the command line that resumes after a failure
/// @param clock the hosts' clock
/// @param journals the directory under which the journal is stored
public record PlanRun(
    Cli cli,
    RunSettings settings,
    Map<String, RemoteNode> nodes,
    Plan plan,
    RunOptions options,
    String resumeCommand,
    Clock clock,
    Path journals) {
  /// Creates a run on real hosts.
  public PlanRun(
      Cli cli,
      RunSettings settings,
      Site site,
      Plan plan,
      RunOptions options,
      String resumeCommand) {
    this(
        cli,
        settings,
        site.nodes(),
        plan,
        options,
        resumeCommand,
        cli.context().clock(),
        cli.context().stateDirectory());
  }

  /// Runs the plan to completion.
  ///
  /// @return the exit status
  public int run() throws IOException, NoSuchStepException {
    var display = new StepDisplay(cli, settings, plan, clock, resumeCommand);
    try (var journal = Journal.begin(journals, plan.spec().name(), clock.instant())) {
      RunOutcome outcome = run(journal, display);
      display.conclude(outcome, Optional.of(journal.file()), List.of());
      return RunDisplay.exitStatus(outcome);
    }
  }

  private RunOutcome run(Journal journal, RunDisplay display) throws NoSuchStepException {
    try (Progress progress = display.progress()) {
      var runner = new Runner(plan, nodes, EventListener.all(journal, progress), options, clock);
      try (var _ =
          cli.context().interrupts().handle(RunDisplay.stopping(cli, runner::cancel, progress))) {
        return runner.run();
      }
    }
  }
}
