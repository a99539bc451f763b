package futago.cli.build;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.CliConnections;
import futago.cli.plan.DryRunResult;
import futago.cli.progress.StepNames;
import futago.cluster.health.AlertMessages;
import futago.cluster.health.ClusterHealth;
import futago.cluster.health.StatusText;
import futago.cluster.model.ClusterStatus;
import futago.engine.Plan;
import futago.engine.Refusal;
import futago.engine.RunEvent;
import futago.engine.RunOutcome;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.operation.ClusterContext;
import futago.operation.Proposal;
import futago.operation.build.AlertSecrets;
import futago.operation.build.ChangeList;
import futago.operation.build.PostgresPassword;
import futago.operation.build.Site;
import futago.slide.RunEventFormatter;
import futago.spec.AccessSpec;
import futago.spec.Advice;
import futago.spec.ClusterSpec;
import futago.spec.NodeSpec;
import futago.stage.pacemaker.PingTargets;
import futago.text.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `futago check`: inspects both hosts and reports for each step whether it is done, missing or in
/// conflict. Changes nothing.
@Command
public final class CheckCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();

  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  public CheckCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = file.read(cli);
    HostNotices.printWarnings(cli, spec);
    ClusterContext cluster = CliConnections.connectAll(cli, spec, hostKeys.accept());
    try (var _ = cluster.nodes()) {
      Site site = Site.of(cluster);
      HostNotices.describe(cli, site);
      var prompts = new BackupPrompts(cli);
      Plan plan =
          site.withAlerts(new AlertSecrets(site, cli.context().environment()).fresh())
              .installation(
                  PostgresPassword.UNKNOWN, Map.of(), prompts.access(site).resolve(prompts));
      DryRunResult dryRun = DryRunResult.run(cluster, Proposal.ready(plan, List.of()));
      print(dryRun, new StepNames(plan, cli.texts()));
      List<Message> changes = ChangeList.describe(site.changes());
      if (!changes.isEmpty()) {
        cli.out("");
        changes.forEach(line -> cli.out(cli.texts().format(line)));
      }
      attention(cluster.status());
      Advice advice = site.advice();
      cli.out("");
      cli.out(cli.texts().format(advice.survives()));
      cli.out(cli.texts().format(advice.next()));
      site.platform().untestedNotice().map(cli.texts()::format).ifPresent(cli::out);
      site.pauseProposal().map(cli.texts()::format).ifPresent(cli::out);
      for (NodeSpec node : spec.nodes()) {
        new PingTargets(spec)
            .check(site.nodes().get(node.name()))
            .ifPresent(result -> cli.out(cli.texts().format(result)));
      }
      Advice.aboutClients(spec).ifPresent(warning -> cli.out(cli.texts().format(warning)));
      AlertMessages.cautions(spec).forEach(caution -> cli.out(cli.texts().format(caution)));
      AccessSpec access = spec.postgresql().access();
      if (access.superuser().isEmpty()) {
        String role = access.owner().isPresent() ? "" : "\"database\": \"app\", ";
        cli.out(cli.text("cli.check.superuser", role + "\"superuser\": \"local\""));
      } else if (access.superuserIsLocal()
          && access.otherSuperusers().isEmpty()
          && site.platform().name().hasCorosync()) {
        cli.out(cli.text("superusers.only-postgres"));
      }
      return conclude(dryRun.outcome(), dryRun);
    }
  }

  private void print(DryRunResult dryRun, StepNames names) {
    Map<StepId, List<RunEvent.Checked>> bySteps =
        dryRun.found().stream()
            .collect(
                Collectors.groupingBy(
                    RunEvent.Checked::step, LinkedHashMap::new, Collectors.toList()));
    bySteps.forEach((step, found) -> {
      cli.out(mark(found) + " " + names.of(step));
      found.forEach(this::print);
    });
  }

  /// Prints the problems that `futago status` would report, if the cluster already exists.
  private void attention(ClusterStatus status) {
    if (status.pacemaker().filter(view -> !view.resources().isEmpty()).isPresent()) {
      cli.out("");
      var text = new StatusText(cli.texts()::format, cli.context().clock().getZone());
      ClusterHealth health = ClusterHealth.of(status);
      text.now(health).forEach(cli::out);
      text.attention(health).forEach(cli::out);
    }
  }

  private String mark(List<RunEvent.Checked> found) {
    if (found.stream().anyMatch(checked -> checked.state() instanceof StepState.Conflict)) {
      return cli.style().bad(cli.text("cli.mark.conflict"));
    }
    return found.stream().allMatch(checked -> checked.state() instanceof StepState.Satisfied)
        ? cli.style().faint(cli.text("cli.mark.satisfied"))
        : cli.style().bold(cli.text("cli.mark.missing"));
  }

  private void print(RunEvent.Checked checked) {
    String node = "       " + checked.node() + ": ";
    switch (checked.state()) {
      case StepState.Satisfied _ -> {}
      case StepState.Missing missing -> cli.out(node + cli.texts().format(missing.why()));
      case StepState.Conflict conflict -> {
        cli.out(node + new RunEventFormatter(cli.texts()).conflict(checked.node(), conflict));
        if (!conflict.subject().isEmpty() && !conflict.isSide()) {
          cli.out("       " + cli.text("cli.check.erase", conflict.subject()));
        }
      }
    }
  }

  /// Returns the message key of the advice: choose a side, allow an overwrite, or fix the conflict
  /// manually.
  private static String advice(RunOutcome.Refused refused) {
    List<StepState.Conflict> conflicts =
        refused.refusals().stream().map(Refusal::conflict).toList();
    if (conflicts.stream().allMatch(StepState.Conflict::isSide)) {
      return "cli.check.sides";
    }
    return conflicts.stream().anyMatch(conflict -> conflict.subject().isEmpty())
        ? "cli.check.mend"
        : "cli.check.conflicts";
  }

  private int conclude(RunOutcome outcome, DryRunResult dryRun) throws CliFailure {
    return switch (outcome) {
      case RunOutcome.Done _ -> {
        int todo = dryRun.todo().size();
        cli.out("");
        cli.out(
            todo == 0
                ? cli.text("cli.check.nothing")
                : cli.text("cli.check.ready", Integer.toString(todo), file.typed()));
        yield ExitStatus.DONE;
      }
      case RunOutcome.Refused refused -> {
        cli.out("");
        cli.out(cli.text(advice(refused), Integer.toString(refused.refusals().size())));
        yield ExitStatus.REFUSED;
      }
      case RunOutcome.Failed failed ->
          throw new CliFailure(
              ExitStatus.FAILED,
              failed.failures().stream()
                  .map(failure -> CliError.of(failure.what(), failure.remedy()))
                  .toList());
      case RunOutcome.Cancelled _ -> ExitStatus.CANCELLED;
    };
  }
}
