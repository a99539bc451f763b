package futago.cli.build;

import futago.cli.ask.BackupPerson;
import futago.cli.ask.SpecFile;
import futago.cli.ask.SwitchQuestion;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.model.Backups;
import futago.command.Secret;
import futago.engine.NoSuchStepException;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.remote.RemoteNode;
import futago.site.Site;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupWork;
import futago.stage.backup.RestorePoint;
import futago.stage.backup.ShareOwner;
import futago.stage.backup.Trial;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/// A cluster with backups, for the commands that work with these.
public final class BackupSite implements AutoCloseable {
  private final Cli cli;
  private final BackupNodes nodes;
  private final ClusterSpec spec;
  private final RunSettings settings;
  private final String again;

  /// @param again the command line that goes on after a failure
  BackupSite(Cli cli, ClusterSpec spec, boolean acceptHostKeys, RunSettings settings, String again)
      throws Exception {
    if (spec.backup().isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.backup.none");
    }
    this.cli = cli;
    this.spec = spec;
    this.settings = settings;
    this.again = again;
    this.nodes = new BackupNodes(cli, spec, acceptHostKeys);
    nodes.connect();
  }

  /// `futago drill cluster.json restore`.
  public static int drill(Cli cli, SpecFile file, boolean acceptHostKeys, boolean json)
      throws Exception {
    try (var site =
        new BackupSite(
            cli,
            file.read(cli).withoutWitness(),
            acceptHostKeys,
            new RunSettings(json),
            "futago drill " + file.typed() + " restore")) {
      return site.run(BackupWork.drill(), Set.of());
    }
  }

  /// What the nodes know. One alone will do if it has the database.
  Backups backups() throws InterruptedException, CliFailure {
    Backups backups = nodes.backups();
    if (backups.toldBy().isEmpty()) {
      nodes.requireBoth();
    }
    return backups;
  }

  /// @param words what the person has allowed
  int run(BackupWork work, Set<String> words) throws Exception {
    Plan plan =
        work.plan(spec, backups().toldBy().orElse(spec.act().name()), nodes.connected().size() < 2);
    if (plan.nodes().size() > 1) {
      nodes.requireBoth();
    } else {
      cli.tell("backups.alone", plan.sby().name(), plan.act().name());
    }
    return run(plan, nodes.connected(), words);
  }

  /// Builds the cluster where it is not there, with the repository's database in it. That brings
  /// its passwords along.
  int recover(RestorePoint point, Set<String> words) throws Exception {
    try (Site site = nodes.site()) {
      return recover(site, point, words);
    }
  }

  private int recover(Site site, RestorePoint point, Set<String> words) throws Exception {
    var person = new BackupPerson(cli);
    BackupInput found = person.access(site).look(person);
    if (found.trial() instanceof Trial.Empty) {
      throw new CliFailure(
          ExitStatus.REFUSED, "cli.restore.nothing", spec.backup().orElseThrow().to(), spec.name());
    }
    int status =
        run(
            ShareOwner.before(
                site.installation(
                        Secret.password(),
                        SwitchQuestion.obtain(cli, site, RunOptions.standard()),
                        found.to(point))
                    // A webhook's address that nobody has at hand must not hold the database up.
                    .without("alert"),
                found.trial()),
            site.nodes(),
            words);
    if (status == ExitStatus.DONE && backups().replaced().isEmpty()) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.restore.had-it");
    }
    return status;
  }

  private int run(Plan plan, Map<String, RemoteNode> where, Set<String> words)
      throws IOException, NoSuchStepException {
    return new PlanRun(
            cli,
            settings,
            where,
            plan,
            RunOptions.standard().withTexts(cli.texts()::has).erasing(words),
            again,
            cli.context().clock(),
            cli.context().stateDirectory())
        .run();
  }

  @Override
  public void close() {
    nodes.close();
  }
}
