package futago.cli.build;

import futago.cli.ask.BackupPerson;
import futago.cli.ask.SpecFile;
import futago.cli.ask.SwitchQuestion;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.model.Backups;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.ClusterReader;
import futago.command.Secret;
import futago.engine.NoSuchStepException;
import futago.engine.Plan;
import futago.engine.RunOptions;
import futago.site.Site;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupInput;
import futago.stage.backup.BackupWork;
import futago.stage.backup.RestorePoint;
import futago.stage.backup.Trial;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/// Both nodes of a cluster with backups, for the commands that work with these.
public final class BackupSite implements AutoCloseable {
  private final Cli cli;
  private final Site site;
  private final ClusterSpec spec;
  private final RunSettings settings;
  private final String again;

  /// @param again the command line that goes on after a failure
  BackupSite(Cli cli, ClusterSpec spec, boolean acceptHostKeys, RunSettings settings, String again)
      throws Exception {
    if (spec.backup().isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.backup.none");
    }
    cli.context().connector().prepare();
    this.cli = cli;
    this.spec = spec;
    this.settings = settings;
    this.again = again;
    this.site = CliSite.open(cli, spec, acceptHostKeys);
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

  /// What the nodes know.
  Backups backups() throws InterruptedException {
    var nodes = new ClusterNodes(spec, node -> () -> site.nodes().get(node.name()));
    return new ClusterReader(spec, nodes).read().backups().orElseThrow();
  }

  /// @param words what the person has allowed
  int run(BackupWork work, Set<String> words) throws IOException, NoSuchStepException {
    return run(new Plan(spec, site.survey().act(), List.of(work.stage())), words);
  }

  /// Builds the cluster where it is not there, with the repository's database in it. That brings
  /// its passwords along.
  int recover(RestorePoint point, Set<String> words) throws Exception {
    var person = new BackupPerson(cli);
    BackupInput found = person.access(site).look(person);
    if (found.trial() instanceof Trial.Empty) {
      throw new CliFailure(
          ExitStatus.REFUSED, "cli.restore.nothing", spec.backup().orElseThrow().to(), spec.name());
    }
    int status =
        run(
            site.installation(
                Secret.password(),
                SwitchQuestion.obtain(cli, site, RunOptions.standard()),
                found.to(point)),
            words);
    if (status == ExitStatus.DONE && backups().replaced().isEmpty()) {
      throw new CliFailure(ExitStatus.REFUSED, "cli.restore.had-it");
    }
    return status;
  }

  private int run(Plan plan, Set<String> words) throws IOException, NoSuchStepException {
    return new PlanRun(
            cli,
            settings,
            site,
            plan,
            RunOptions.standard().withTexts(cli.texts()::has).erasing(words),
            again)
        .run();
  }

  @Override
  public void close() {
    site.close();
  }
}
