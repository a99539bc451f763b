package futago.cli.build;

import futago.cli.ask.BackupPrompts;
import futago.cli.ask.Confirmation;
import futago.cli.ask.HostKeyOption;
import futago.cli.ask.InstallSecrets;
import futago.cli.ask.LockOption;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.CliSite;
import futago.cli.plan.DryRunResult;
import futago.cli.plan.PlanRun;
import futago.cli.plan.RunSettings;
import futago.command.Secret;
import futago.engine.Confirmations;
import futago.engine.NoSuchStepException;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.operation.build.BackupAccess;
import futago.operation.build.PostgresPassword;
import futago.operation.build.Site;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupKey;
import futago.stage.backup.RepositoryCheck;
import futago.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago apply`: builds the cluster, or resumes building it.
@Command
public final class ApplyCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();

  @Option(names = "--from", paramLabel = "STEP", descriptionKey = "from")
  private Optional<String> from = Optional.empty();

  @Option(names = "--until", paramLabel = "STEP", descriptionKey = "until")
  private Optional<String> until = Optional.empty();

  @Option(names = "--erase", paramLabel = "NODE:DEVICE", descriptionKey = "erase")
  private List<String> erase = List.of();

  @Option(
      names = {"-y", "--yes"},
      descriptionKey = "yes")
  private boolean yes;

  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  @Mixin private final LockOption lock = new LockOption();

  @Mixin private final RunSettings settings = new RunSettings();

  public ApplyCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = file.read(cli);
    if (!settings.json()) {
      CliSite.printWarnings(cli, spec);
    }
    cli.context().connector().prepare();
    RunOptions options =
        new RunOptions(
            from, until, Set.of(), Confirmations.of(allowed(spec)), Set.of(), cli.texts()::has, 1);
    try (Site site = CliSite.open(cli, spec, hostKeys.accept())) {
      if (!settings.json()) {
        CliSite.describe(cli, site);
      }
      ChangeList.lines(cli, site).forEach(settings.json() ? cli::err : cli::out);
      var secrets = new InstallSecrets(cli, site);
      var prompts = new BackupPrompts(cli);
      BackupAccess access = prompts.access(site);
      List<String> stages =
          options.stepsOf(site.installation(PostgresPassword.UNKNOWN)).stream()
              .map(step -> step.id().stage())
              .toList();
      boolean backsUp = spec.backup().isPresent() && stages.contains("backup");
      Site siteWithAlerts = stages.contains("alert") ? secrets.withAlerts() : site;
      BackupInput backups = backsUp ? access.resolve(prompts) : BackupInput.unchecked(spec);
      // A repository that fails must not keep the cluster from being built.
      Optional<Message> postponement =
          backsUp
                  && from.isEmpty()
                  && until.isEmpty()
                  && backups.repositoryCheck() instanceof RepositoryCheck.Failed failed
              ? Optional.of(failed.postponement(spec))
              : Optional.empty();
      UnaryOperator<Plan> feasible =
          plan -> postponement.isPresent() ? plan.without("backup") : plan;
      if (postponement.isPresent()) {
        cli.err(cli.texts().format(postponement.get()));
      } else if (backsUp && access.needsRestart()) {
        cli.report("backups.restart");
      }
      if (!yes && cli.context().prompter().isPresent()) {
        options =
            confirm(
                siteWithAlerts,
                options,
                feasible.apply(
                    siteWithAlerts.installation(PostgresPassword.UNKNOWN, Map.of(), backups)));
      }
      Secret postgres = secrets.postgres(options);
      Plan plan =
          siteWithAlerts.installation(
              postgres,
              secrets.fenceDevices(options),
              access.withKey(backups, BackupKey.generate(), prompts));
      int status =
          new PlanRun(
                  cli,
                  settings,
                  site,
                  feasible.apply(plan),
                  postgres.isEmpty() ? options : options.masking(Set.of(postgres)),
                  resumeCommand())
              .run();
      if (status == ExitStatus.DONE && postponement.isPresent()) {
        throw new CliFailure(ExitStatus.REFUSED, List.of(CliError.of(postponement.get())));
      }
      return status;
    }
  }

  private Set<String> allowed(ClusterSpec spec) {
    return Stream.concat(erase.stream(), lock.subjects(spec).stream()).collect(Collectors.toSet());
  }

  /// Before anything changes, shows the number of pending steps and the target hosts, and asks for
  /// confirmation.
  ///
  /// @return the options, whose tokens now cover only what the prompt has shown
  private RunOptions confirm(Site site, RunOptions options, Plan plan)
      throws CliFailure, NoSuchStepException {
    DryRunResult dryRun = DryRunResult.run(cli, plan, site.nodes(), options);
    RunOptions asShown =
        options.confirming(
            dryRun.show(cli, options.erase(), settings.json() ? cli::err : cli::out));
    if (dryRun.todo().isEmpty()) {
      return asShown;
    }
    Confirmation.require(
        cli,
        cli.text(
            "cli.apply.confirm",
            Integer.toString(dryRun.todo().size()),
            site.survey().spec().act().name(),
            site.survey().spec().sby().name()));
    return asShown;
  }

  /// Returns the command that resumes this run. It needs no `--from`, because completed steps are
  /// detected on the hosts.
  private String resumeCommand() {
    return "futago apply " + file.typed() + until.map(step -> " --until " + step).orElse("");
  }
}
