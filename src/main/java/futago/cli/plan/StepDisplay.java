package futago.cli.plan;

import futago.cli.context.Cli;
import futago.cli.context.CliContext;
import futago.cli.progress.JsonProgress;
import futago.cli.progress.LiveProgress;
import futago.cli.progress.OutcomePrinter;
import futago.cli.progress.PlainProgress;
import futago.cli.progress.Progress;
import futago.cli.progress.StepNames;
import futago.cli.progress.Style;
import futago.engine.Plan;
import futago.engine.RunOutcome;
import futago.manual.ManualSection;
import futago.text.Message;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/// Shows a run step by step, or as JSON events.
///
/// @param clock the hosts' clock
record StepDisplay(Cli cli, PlanOptions options, Plan plan, Clock clock) implements RunDisplay {
  /// Shows nothing, because the announcement describes the plan and a dry run shows it in full.
  @Override
  public void preview() {}

  @Override
  public Progress progress() {
    CliContext context = cli.context();
    if (options.json()) {
      return new JsonProgress(context.out(), context.err());
    }
    var names = new StepNames(plan, cli.texts());
    if (context.screen().isEmpty() || options.verbose() || context.isDumb()) {
      return new PlainProgress(context.out(), names, cli.texts(), cli.style(), options.verbose());
    }
    var live =
        new LiveProgress(
            context.out(), context.screen().get()::columns, clock, names, cli.texts(), cli.style());
    live.startTicker();
    return live;
  }

  @Override
  public void conclude(RunOutcome outcome, Optional<Path> journal, List<Message> conclusion) {
    // With `--json`, standard output must contain only events.
    PrintStream out = options.json() ? cli.context().err() : cli.context().out();
    Style style = options.json() ? Style.PLAIN : cli.style();
    new OutcomePrinter(out, new StepNames(plan, cli.texts()), cli.texts(), style)
        .print(outcome, journal, options.resumeCommand());
    if (outcome instanceof RunOutcome.Failed failed) {
      cli.referTo(ManualSection.about(failed.failures().getFirst().what()));
    }
    conclusion.forEach(line -> out.println(cli.texts().format(line)));
  }
}
