package futago.cli.build;

import futago.cli.context.Cli;
import futago.cli.plan.CliConnections;
import futago.cli.plan.ConsentOptions;
import futago.cli.plan.OperationRunner;
import futago.cli.plan.PlanOptions;
import futago.operation.ClusterContext;
import futago.operation.TypedConfirmation;
import futago.operation.build.Remove;
import futago.spec.ClusterSpec;
import futago.spec.WitnessSpec;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago remove`: uninstalls the cluster.
@Command
public final class RemoveCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final PlanOptions options = new PlanOptions();

  @Option(names = "--erase-data", descriptionKey = "erase-data")
  private boolean eraseData;

  public RemoveCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = options.file().read(cli);
    options.resumedBy(
        "futago remove " + options.file().typed() + (eraseData ? " --erase-data" : ""));
    ConsentOptions consent = options.consent();
    boolean willPrompt = consent.texts().isEmpty() && cli.context().prompter().isPresent();
    if (eraseData && !willPrompt && !options.dryRun()) {
      // A script without the right name is refused before any host is contacted.
      consent.require(cli, TypedConfirmation.ofClusterOrCopy(spec));
    }
    ClusterContext cluster =
        CliConnections.connect(
            cli, spec, spec.hosts(), options.acceptHostKeys(), List.of(WitnessSpec.NAME)::equals);
    try (var runner = new OperationRunner(cli, cluster, options)) {
      return runner.run(new Remove(eraseData), consent);
    }
  }
}
