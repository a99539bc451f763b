package futago.cli.operation;

import futago.cli.context.Cli;
import futago.cli.context.CliContext;
import futago.cli.context.ExitStatus;
import futago.cli.progress.JsonProgress;
import futago.cli.progress.LiveProgress;
import futago.cli.progress.OutcomePrinter;
import futago.cli.progress.PlainProgress;
import futago.cli.progress.Progress;
import futago.cli.progress.StepNames;
import futago.cli.progress.Style;
import futago.engine.EventListener;
import futago.engine.Journal;
import futago.engine.NoSuchStepException;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.engine.RunOutcome;
import futago.engine.Runner;
import futago.remote.RemoteNode;
import futago.site.Site;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs a plan on both hosts: shows progress, writes the journal, handles Ctrl-C and prints the
/// outcome.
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
    CliContext context = cli.context();
    var names = new StepNames(plan, cli.texts());
    try (var journal = Journal.begin(journals, plan.spec().name(), clock.instant())) {
      RunOutcome outcome = run(journal, names);
      // With `--json`, standard output must contain only events.
      PrintStream summaryOut = settings.json() ? context.err() : context.out();
      Style style = settings.json() ? Style.PLAIN : cli.style();
      new OutcomePrinter(summaryOut, names, cli.texts(), style)
          .print(outcome, journal.file(), resumeCommand);
      return status(outcome);
    }
  }

  private RunOutcome run(Journal journal, StepNames names) throws NoSuchStepException {
    try (Progress progress = progress(names)) {
      var runner = new Runner(plan, nodes, EventListener.all(journal, progress), options, clock);
      try (var _ = cli.context().interrupts().handle(stopping(runner, progress))) {
        return runner.run();
      }
    }
  }

  private Progress progress(StepNames names) {
    CliContext context = cli.context();
    if (settings.json()) {
      return new JsonProgress(context.out(), context.err());
    }
    if (context.screen().isEmpty() || settings.verbose() || context.isDumb()) {
      return new PlainProgress(context.out(), names, cli.texts(), cli.style(), settings.verbose());
    }
    var live =
        new LiveProgress(
            context.out(), context.screen().get()::columns, clock, names, cli.texts(), cli.style());
    live.startTicker();
    return live;
  }

  /// Returns the Ctrl-C handler. The first Ctrl-C stops after the running commands, and the second
  /// stops immediately.
  private Runnable stopping(Runner runner, Progress progress) {
    var stopping = new AtomicBoolean();
    return () -> {
      boolean resumeCommand = stopping.getAndSet(true);
      progress.note(cli.text(resumeCommand ? "cli.stop.at-once" : "cli.stop.soon"));
      runner.cancel();
    };
  }

  private static int status(RunOutcome outcome) {
    return switch (outcome) {
      case RunOutcome.Done _ -> ExitStatus.DONE;
      case RunOutcome.Failed _ -> ExitStatus.FAILED;
      case RunOutcome.Refused _ -> ExitStatus.REFUSED;
      case RunOutcome.Cancelled _ -> ExitStatus.CANCELLED;
    };
  }
}
