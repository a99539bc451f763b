package futago.cli.operations;

import futago.cli.ask.BackupPrompts;
import futago.cli.ask.InstallSecrets;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.Consent;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.cluster.model.Backups;
import futago.command.Secret;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.operation.Proposal;
import futago.operation.build.IncompatibleSpecException;
import futago.operation.build.Site;
import futago.platform.program.BackupProgram;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupOperation;
import futago.stage.backup.BackupSteps;
import futago.stage.backup.RepositoryCheck;
import futago.stage.backup.RestorePoint;
import futago.stage.backup.ShareOwner;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Runs backup and restore operations on a cluster that has backups configured.
public final class BackupSite implements AutoCloseable {
  private final Cli cli;
  private final BackupNodes nodes;
  private final ClusterSpec spec;
  private final OperationRunner runner;
  private final boolean dryRun;
  private Set<String> tokens = Set.of();

  /// Connects to the nodes.
  BackupSite(Cli cli, ClusterSpec spec, OperationOptions options)
      throws CliFailure, InterruptedException {
    if (spec.backup().isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.backup.none");
    }
    this.cli = cli;
    this.spec = spec;
    this.dryRun = options.dryRun();
    this.nodes = new BackupNodes(cli, spec, options.acceptHostKeys());
    this.runner = new OperationRunner(cli, spec, nodes.connections(), options);
  }

  /// Runs `futago drill cluster.json restore`.
  public static int drill(Cli cli, SpecFile file, boolean acceptHostKeys, boolean json)
      throws Exception {
    var options =
        OperationOptions.of(acceptHostKeys, json, "futago drill " + file.typed() + " restore");
    try (var site = new BackupSite(cli, file.read(cli).withoutWitness(), options)) {
      return site.run(BackupOperation.drill());
    }
  }

  /// Reads the backup status. One reachable node is enough if it is the active node.
  Backups backups() throws InterruptedException, CliFailure {
    Backups backups = runner.cluster().status().backups().orElseThrow();
    if (backups.activeNode().isEmpty()) {
      nodes.requireBoth();
    }
    return backups;
  }

  /// Runs a backup operation and returns the exit status.
  int run(BackupOperation work) throws Exception {
    Plan plan = work.plan(spec, backups().activeNode().orElse(spec.act().name()), !nodes.hasBoth());
    if (plan.nodes().size() > 1) {
      nodes.requireBoth();
    } else {
      cli.report("backups.alone", plan.sby().name(), plan.act().name());
    }
    return run(work.name(), plan);
  }

  /// Whether a run has succeeded and changed the cluster, so that follow-up work can start.
  boolean isApplied(int status) {
    return status == ExitStatus.DONE && !dryRun;
  }

  /// Restores a copy for reading, on the standby if possible.
  int copy(RestorePoint point, String database) throws Exception {
    Backups backups = backups();
    String active = backups.activeNode().orElse(spec.act().name());
    Optional<String> standby =
        backups.clocks().keySet().stream().filter(node -> !node.equals(active)).findFirst();
    int status = run(BackupOperation.copy(point, standby.isPresent()));
    if (isApplied(status)) {
      cli.report(
          "cli.restore.look",
          standby.orElse(active),
          BackupProgram.STATE_DIRECTORY + "/copy",
          spec.postgresql().port(),
          database);
    }
    return status;
  }

  /// Makes a read-only cluster the repository's writer, and verifies its first backup with a test
  /// restore.
  int replaceOriginal() throws Exception {
    int status = run(BackupOperation.replaceOriginal());
    return isApplied(status) && nodes.hasBoth() ? run(BackupOperation.drill()) : status;
  }

  /// Restores a read-only cluster again, and completes any work left by an interrupted recovery.
  int restoreAgain(RestorePoint point) throws Exception {
    int status = run(BackupOperation.restoreAll(spec, point, true));
    if (!isApplied(status) || !nodes.hasBoth()) {
      return status;
    }
    return build(point);
  }

  /// Performs disaster recovery: builds the missing cluster with the database from the repository.
  /// The database brings its own passwords. Nothing is written to the repository.
  int recover(RestorePoint point) throws Exception {
    List<String> replacedBefore = backups().replaced();
    int status = build(point);
    if (isApplied(status) && backups().replaced().equals(replacedBefore)) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.restore.had-it");
    }
    return status;
  }

  private int build(RestorePoint point) throws Exception {
    Site site = site();
    var prompts = new BackupPrompts(cli);
    BackupInput found = prompts.access(site).read(prompts);
    if (found.repositoryCheck() instanceof RepositoryCheck.Empty) {
      throw new CliFailure(
          ExitStatus.REFUSED, "cli.restore.nothing", spec.backup().orElseThrow().to(), spec.name());
    }
    return run(
        "restore --everything",
        ShareOwner.before(
            site.installation(
                    Secret.password(),
                    new InstallSecrets(cli, site).fenceDevices(RunOptions.defaults()),
                    found.withTarget(point))
                // Skip alerts, so that a missing webhook URL cannot delay the recovery.
                .without("alert"),
            found.repositoryCheck()));
  }

  /// Surveys both nodes, in order to build a cluster on them.
  private Site site() throws Exception {
    nodes.requireBoth();
    try {
      return Site.of(runner.cluster());
    } catch (IncompatibleSpecException e) {
      throw SpecFile.unfit(spec, e.platform(), e.problems());
    }
  }

  /// Runs a plan. The command has obtained any confirmation already.
  private int run(String name, Plan plan) throws CliFailure, InterruptedException {
    Proposal proposal = Proposal.ready(plan, List.of()).overwriting(tokens);
    return runner.run(name, proposal, Consent.yes(true));
  }

  /// Records that the user has confirmed replacing the database.
  void allowReplacingDatabase() {
    tokens = Set.of(BackupSteps.recoveryToken(spec));
  }

  @Override
  public void close() {
    runner.close();
  }
}
