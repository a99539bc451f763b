package futago.cli.drill;

import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.Consent;
import futago.cluster.client.ProbeSlot;
import futago.cluster.model.Finding;
import futago.operation.action.DiskDifferences;
import futago.operation.drill.Drill;
import futago.operation.drill.DrillEnvironment;
import futago.operation.drill.DrillEvent;
import futago.operation.drill.DrillLog;
import futago.operation.drill.DrillOptions;
import futago.operation.drill.DrillPlan;
import futago.operation.drill.DrillRefusedException;
import futago.operation.drill.DrillResult;
import futago.operation.drill.DrillRunner;
import futago.operation.drill.DrillSeries;
import futago.operation.drill.DrillText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// Runs drills on the terminal: shows each plan, asks for confirmation, runs the drill and prints
/// its result.
final class DrillConsole {
  private static final int STRIP_WIDTH = 60;

  private final Cli cli;
  private final DrillSettings settings;
  private final DrillEnvironment environment;
  private final DrillOptions options;
  private final Optional<DrillLog> log;
  private final DrillRunner runner;
  private final DrillText text;
  private int strip;

  /// @param log stores the results; empty for a demo
  DrillConsole(
      Cli cli,
      DrillSettings settings,
      DrillEnvironment environment,
      DrillOptions options,
      Optional<DrillLog> log) {
    this.cli = cli;
    this.settings = settings;
    this.environment = environment;
    this.options = options;
    this.log = log;
    this.runner = new DrillRunner(environment, log.map(DrillLog::state));
    this.text = new DrillText(cli.texts()::format);
  }

  /// Runs the drills in order. Stops at the first drill that is refused or leaves the cluster
  /// unhealthy.
  ///
  /// @return the exit status
  int run(List<Drill> drills) throws Exception {
    if (settings.dryRun()) {
      for (Drill drill : new LinkedHashSet<>(drills)) {
        print(plan(drill));
      }
      return ExitStatus.DONE;
    }
    var results = new ArrayList<DrillResult>();
    for (Drill drill : drills) {
      results.add(run(drill));
      if (!results.getLast().healthy()) {
        break;
      }
    }
    DrillSeries series = DrillSeries.of(drills.size(), results);
    if (drills.size() > 1) {
      print(series, results);
    }
    return series.met() == drills.size() ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  private void print(DrillPlan.Ready plan) {
    if (settings.json()) {
      cli.out(new DrillPlanJson(environment.spec(), cli.texts()).of(plan));
    } else {
      text.plan(plan, environment.power()).forEach(cli::out);
    }
  }

  private void print(DrillSeries series, List<DrillResult> results) {
    if (settings.json()) {
      cli.out(DrillLog.json(series));
    } else {
      new DrillTable(cli).lines(series, results).forEach(cli::out);
    }
  }

  private DrillPlan.Ready plan(Drill drill) throws CliFailure, InterruptedException {
    return switch (runner.plan(drill)) {
      case DrillPlan.Refused refused -> throw refused(refused.why());
      case DrillPlan.Ready ready -> ready;
    };
  }

  private DrillResult run(Drill drill) throws Exception {
    DrillPlan.Ready plan = plan(drill);
    requireAccepted(plan.differences());
    if (!settings.json()) {
      print(plan);
      cli.out("");
    }
    ask(drill);
    DrillResult result;
    // Interrupt instead of exiting, so that the drill reverts its fault first.
    try (var _ = cli.context().interrupts().handle(Thread.currentThread()::interrupt)) {
      boolean mightBeOutdated = cli.context().prompter().isPresent();
      result = runner.run(mightBeOutdated ? runner.replan(plan) : plan, options, this::onEvent);
    } catch (DrillRefusedException e) {
      throw refused(List.of(e.why()));
    }
    if (log.isPresent()) {
      log.get().add(result);
    }
    print(result);
    return result;
  }

  private static CliFailure refused(List<Finding> why) {
    return new CliFailure(
        ExitStatus.REFUSED,
        why.stream().map(each -> CliError.of(each.what(), each.remedy())).toList());
  }

  private void requireAccepted(DiskDifferences differences) throws CliFailure {
    if (!differences.exist()) {
      return;
    }
    if (!settings.consent().mightOverride(cli.context().prompter().isPresent())) {
      throw refused(List.of(differences.refusal()));
    }
    cli.err(cli.texts().format(differences.refusal().what()));
    settings.consent().require(cli, differences.confirmation());
  }

  private void ask(Drill drill) throws CliFailure {
    if (drill.endangersData()) {
      if (!settings.consent().texts().contains(drill.id())) {
        askForDrillId(drill);
      }
    } else if (!settings.consent().yes()) {
      if (cli.context().prompter().isEmpty()) {
        throw new CliFailure(ExitStatus.REFUSED, "cli.drill.unasked");
      }
      Consent.requireYes(cli, cli.text("cli.drill.confirm"));
    }
  }

  /// Requires the user to type the drill's id, because "yes" is easily typed out of habit.
  private void askForDrillId(Drill drill) throws CliFailure {
    String typed =
        cli.context()
            .prompter()
            .flatMap(prompter -> prompter.line(cli.text("cli.drill.type-name", drill.id()) + " "))
            .map(String::strip)
            .orElse("");
    if (!typed.equals(drill.id())) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.drill.risk-unaccepted", drill.id());
    }
  }

  private void onEvent(DrillEvent event) {
    if (settings.json()) {
      return;
    }
    switch (event) {
      case DrillEvent.PhaseBegan phase -> {
        endStrip();
        cli.out(
            cli.style()
                .warning(
                    "%7.1f s  %s"
                        .formatted(
                            phase.atMillis() / 1000.0, cli.texts().format(phase.message()))));
      }
      case DrillEvent.Output output -> {
        endStrip();
        String who = output.node().isEmpty() ? "" : output.node() + ": ";
        cli.out(cli.style().faint("  " + who + output.line()));
      }
      case DrillEvent.Noticed noticed -> cli.out(cli.texts().format(noticed.what()));
      case DrillEvent.Row row -> mark(row.slot());
      case DrillEvent.StatusPolled _ -> {}
    }
    cli.context().out().flush();
  }

  private void mark(ProbeSlot slot) {
    cli.context().out().print(slot.isGreen() ? cli.style().good("+") : cli.style().bad("!"));
    strip++;
    if (strip == STRIP_WIDTH) {
      endStrip();
    }
  }

  private void endStrip() {
    if (strip > 0) {
      cli.out("");
    }
    strip = 0;
  }

  private void print(DrillResult result) {
    if (settings.json()) {
      cli.out(DrillLog.json(result));
      return;
    }
    cli.out("");
    List<String> lines = text.result(result);
    cli.out(result.met() ? cli.style().good(lines.getFirst()) : cli.style().bad(lines.getFirst()));
    lines.stream().skip(1).forEach(cli::out);
    cli.out("");
  }
}
