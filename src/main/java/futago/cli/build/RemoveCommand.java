package futago.cli.build;

import futago.cli.ask.Confirmation;
import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LockOption;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.CliSite;
import futago.cli.plan.PlanRun;
import futago.cli.plan.RunSettings;
import futago.engine.RunOptions;
import futago.operation.build.Site;
import futago.spec.ClusterSpec;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago remove`: uninstalls the cluster.
@Command
public final class RemoveCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();

  @Option(names = "--erase-data", descriptionKey = "erase-data")
  private boolean eraseData;

  @Option(names = "--confirm", paramLabel = "CLUSTER", descriptionKey = "confirm")
  private Optional<String> confirm = Optional.empty();

  @Option(
      names = {"-y", "--yes"},
      descriptionKey = "yes")
  private boolean yes;

  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  @Mixin private final LockOption lock = new LockOption();

  @Mixin private final RunSettings settings = new RunSettings();

  public RemoveCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = file.read(cli);
    if (eraseData) {
      requireTypedName(spec);
    } else if (!yes) {
      Confirmation.require(
          cli, cli.text("cli.remove.confirm", spec.name(), spec.act().name(), spec.sby().name()));
    }
    cli.context().connector().prepare();
    try (Site site = CliSite.openToRemove(cli, spec, hostKeys.accept())) {
      requireSameCluster(spec, site);
      return new PlanRun(
              cli,
              settings,
              site,
              site.removal(eraseData),
              RunOptions.defaults().withTexts(cli.texts()::has).erasing(lock.subjects(spec)),
              "futago remove " + file.typed() + (eraseData ? " --erase-data" : ""))
          .run();
    }
  }

  /// The confirmation names the cluster in `cluster.json`, which might have been copied from that
  /// of another cluster.
  private static void requireSameCluster(ClusterSpec spec, Site site) throws CliFailure {
    String installed =
        site.survey().hostFacts().applied().fields().getOrDefault("name", spec.name());
    if (!installed.equals(spec.name())) {
      throw new CliFailure(ExitStatus.REFUSED, "operation.other-cluster", installed, spec.name());
    }
  }

  /// Erasing a database requires typing the cluster name, because "yes" is too easy to answer.
  private void requireTypedName(ClusterSpec spec) throws CliFailure {
    String question =
        cli.text("cli.remove.type-name", spec.act().name(), spec.sby().name(), spec.name()) + " ";
    Confirmation.requireName(cli, spec.name(), confirm, question, "cli.remove.unconfirmed");
  }
}
