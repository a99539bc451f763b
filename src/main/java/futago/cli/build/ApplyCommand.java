package futago.cli.build;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.database.ConnectCommand;
import futago.cli.plan.CliConnections;
import futago.cli.plan.Consent;
import futago.cli.plan.DryRunResult;
import futago.cli.plan.OperationRunner;
import futago.cli.plan.PlanOptions;
import futago.cluster.client.ConnectionTarget;
import futago.cluster.health.AlertMessages;
import futago.engine.Confirmations;
import futago.engine.RunOptions;
import futago.operation.ClusterContext;
import futago.operation.Operation;
import futago.operation.Proposal;
import futago.operation.build.Apply;
import futago.operation.build.BuildSecrets;
import futago.operation.build.Site;
import futago.operation.recover.RecoverySecrets;
import futago.spec.ClusterSpec;
import futago.text.Message;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago apply`: builds the cluster, or resumes building it.
@Command
public final class ApplyCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final PlanOptions options = new PlanOptions();

  @Option(names = "--from", paramLabel = "STEP", descriptionKey = "from")
  private Optional<String> from = Optional.empty();

  @Option(names = "--until", paramLabel = "STEP", descriptionKey = "until")
  private Optional<String> until = Optional.empty();

  public ApplyCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = options.file().read(cli);
    // Resuming needs no --from, because completed steps are detected on the hosts.
    options.resumedBy(
        "futago apply "
            + options.file().typed()
            + until.map(step -> " --until " + step).orElse(""));
    if (!options.json()) {
      HostNotices.printWarnings(cli, spec);
      AlertMessages.retirements(spec.alerts().channels())
          .forEach(caution -> cli.err(cli.texts().format(caution)));
    }
    ClusterContext cluster = CliConnections.connectReplacingKeys(cli, spec, options);
    try (var runner = new OperationRunner(cli, cluster, options)) {
      Site site = Site.of(cluster);
      if (!options.json()) {
        HostNotices.describe(cli, site);
        site.platform().untestedNotice().map(cli.texts()::format).ifPresent(cli::out);
        if (!site.survey().hasDatabase()) {
          site.pauseProposal().map(cli.texts()::format).ifPresent(cli::out);
        }
      }
      var sheet = new SheetOffer(cli, options, runner);
      Optional<RecoverySecrets> earlierSheet = sheet.contents(site);
      int status = apply(runner, site);
      if (status == ExitStatus.DONE && !options.dryRun() && from.or(() -> until).isEmpty()) {
        ConnectCommand.lines(
                cli, ConnectionTarget.of(cluster.spec()), options.file().typed(), false)
            .forEach(runner::print);
        sheet.after(site, earlierSheet);
      }
      if (status == ExitStatus.FAILED) {
        runner.print(Message.of("cli.apply.bundle", options.file().typed()));
      }
      return status;
    }
  }

  private int apply(OperationRunner runner, Site site) throws Exception {
    RunOptions selection = selection();
    var secrets = new InstallSecrets(cli, site, selection);
    if (options.dryRun() || options.consent().yes() || !runner.canPrompt()) {
      var apply = new Apply(selection, options.dryRun() ? secrets.existing() : secrets.all());
      return runner.run(new Operation.Decided(Apply.NAME, apply.propose(site)), options.consent());
    }
    // The user confirms before choosing new passwords.
    BuildSecrets existing = secrets.existing();
    var preview = new Apply(selection, existing);
    Proposal.Ready shown = preview.propose(site);
    Confirmations confirmed = runner.confirm(shown, (_, _) -> askAboutPendingSteps(runner, shown));
    var apply = new Apply(selection, secrets.complete(existing));
    Site current = Site.of(runner.cluster());
    OperationRunner.requireUnchanged(shown, preview.propose(current));
    return runner.execute(Apply.NAME, apply.propose(current), confirmed, Consent.given());
  }

  private RunOptions selection() {
    RunOptions all = RunOptions.defaults().erasing(options.consent().conflictTokens());
    RunOptions rest = from.map(all::from).orElse(all);
    return until.map(rest::until).orElse(rest);
  }

  private void askAboutPendingSteps(OperationRunner runner, Proposal.Ready proposal)
      throws CliFailure {
    int pending = DryRunResult.run(runner.cluster(), proposal).todo().size();
    if (pending > 0) {
      ClusterSpec spec = proposal.plan().spec();
      Consent.requireYes(
          cli,
          cli.text(
              "cli.apply.confirm",
              Integer.toString(pending),
              spec.firstNode().name(),
              spec.secondNode().name()));
    }
  }
}
