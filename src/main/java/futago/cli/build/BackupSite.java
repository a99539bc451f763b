package futago.cli.build;

import futago.cli.ask.BackupPrompts;
import futago.cli.ask.FenceSecretPrompt;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.operation.PlanRun;
import futago.cli.operation.RunSettings;
import futago.cluster.model.Backups;
import futago.command.Secret;
import futago.engine.NoSuchStepException;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.platform.BackupProgram;
import futago.remote.RemoteNode;
import futago.site.Site;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupOperation;
import futago.stage.backup.RepositoryCheck;
import futago.stage.backup.RestorePoint;
import futago.stage.backup.ShareOwner;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Runs backup and restore operations on a cluster that has backups configured.
public final class BackupSite implements AutoCloseable {
  private final Cli cli;
  private final BackupNodes nodes;
  private final ClusterSpec spec;
  private final RunSettings settings;
  private final String resumeCommand;

  /// Connects to the nodes.
  ///
  /// @param resumeCommand the command line that resumes after a failure
  BackupSite(
      Cli cli, ClusterSpec spec, boolean acceptHostKeys, RunSettings settings, String resumeCommand)
      throws Exception {
    if (spec.backup().isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.backup.none");
    }
    this.cli = cli;
    this.spec = spec;
    this.settings = settings;
    this.resumeCommand = resumeCommand;
    this.nodes = new BackupNodes(cli, spec, acceptHostKeys);
    nodes.connect();
  }

  /// Runs `futago drill cluster.json restore`.
  public static int drill(Cli cli, SpecFile file, boolean acceptHostKeys, boolean json)
      throws Exception {
    try (var site =
        new BackupSite(
            cli,
            file.read(cli).withoutWitness(),
            acceptHostKeys,
            new RunSettings(json),
            "futago drill " + file.typed() + " restore")) {
      return site.run(BackupOperation.drill(), Set.of());
    }
  }

  /// Reads the backup status. One reachable node is enough if it is the active node.
  Backups backups() throws InterruptedException, CliFailure {
    Backups backups = nodes.backups();
    if (backups.toldBy().isEmpty()) {
      nodes.requireBoth();
    }
    return backups;
  }

  /// Runs a backup operation and returns the exit status.
  ///
  /// @param confirmations the confirmation tokens that the user has given
  int run(BackupOperation work, Set<String> confirmations) throws Exception {
    Plan plan =
        work.plan(spec, backups().toldBy().orElse(spec.act().name()), nodes.connected().size() < 2);
    if (plan.nodes().size() > 1) {
      nodes.requireBoth();
    } else {
      cli.report("backups.alone", plan.sby().name(), plan.act().name());
    }
    return run(plan, nodes.connected(), confirmations);
  }

  /// Restores a copy for reading, on the standby if possible.
  int copy(RestorePoint point, String database, Set<String> confirmations) throws Exception {
    Backups backups = backups();
    String active = backups.toldBy().orElse(spec.act().name());
    Optional<String> standby =
        backups.clocks().keySet().stream().filter(node -> !node.equals(active)).findFirst();
    int status = run(BackupOperation.copy(point, standby.isPresent()), confirmations);
    if (status == ExitStatus.DONE) {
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
  int replaceOriginal(Set<String> confirmations) throws Exception {
    int status = run(BackupOperation.replaceOriginal(), confirmations);
    return status == ExitStatus.DONE && nodes.connected().size() == 2
        ? run(BackupOperation.drill(), confirmations)
        : status;
  }

  /// Restores a read-only cluster again, and completes any work left by an interrupted recovery.
  int restoreAgain(RestorePoint point, Set<String> confirmations) throws Exception {
    int status = run(BackupOperation.restoreAll(spec, point, true), confirmations);
    if (status != ExitStatus.DONE || nodes.connected().size() < 2) {
      return status;
    }
    return build(point, confirmations);
  }

  /// Performs disaster recovery: builds the missing cluster with the database from the repository.
  /// The database brings its own passwords. Nothing is written to the repository.
  int recover(RestorePoint point, Set<String> confirmations) throws Exception {
    List<String> replacedBefore = backups().replaced();
    int status = build(point, confirmations);
    if (status == ExitStatus.DONE && backups().replaced().equals(replacedBefore)) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.restore.had-it");
    }
    return status;
  }

  private int build(RestorePoint point, Set<String> confirmations) throws Exception {
    Site site = nodes.site();
    var prompts = new BackupPrompts(cli);
    BackupInput found = prompts.access(site).read(prompts);
    if (found.repositoryCheck() instanceof RepositoryCheck.Empty) {
      throw new CliFailure(
          ExitStatus.REFUSED, "cli.restore.nothing", spec.backup().orElseThrow().to(), spec.name());
    }
    return run(
        ShareOwner.before(
            site.installation(
                    Secret.password(),
                    FenceSecretPrompt.obtain(cli, site, RunOptions.defaults()),
                    found.withTarget(point))
                // Skip alerts, so that a missing webhook URL cannot delay the recovery.
                .without("alert"),
            found.repositoryCheck()),
        site.nodes(),
        confirmations);
  }

  private int run(Plan plan, Map<String, RemoteNode> where, Set<String> confirmations)
      throws IOException, NoSuchStepException {
    return new PlanRun(
            cli,
            settings,
            where,
            plan,
            RunOptions.defaults().withTexts(cli.texts()::has).erasing(confirmations),
            resumeCommand,
            cli.context().clock(),
            cli.context().stateDirectory())
        .run();
  }

  @Override
  public void close() {
    nodes.close();
  }
}
