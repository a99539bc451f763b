package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.CliConnections;
import futago.cli.plan.Consent;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.cli.plan.PlanOptions;
import futago.operation.ClusterContext;
import futago.operation.backup.BackUp;
import futago.spec.ClusterSpec;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago backup`: takes a backup now.
@Command
public final class BackupCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  @Option(names = "--full", descriptionKey = "backup-full")
  private boolean full;

  public BackupCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    try (OperationRunner runner = connect(cli, options.file().read(cli), options)) {
      return runner.run(new BackUp(full), Consent.given());
    }
  }

  /// Connects to the nodes for a backup or a restore, which can do without one of them.
  public static OperationRunner connect(Cli cli, ClusterSpec spec, PlanOptions options)
      throws CliFailure, InterruptedException {
    if (spec.backup().isEmpty()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.backup.none");
    }
    ClusterContext cluster =
        CliConnections.connect(
            cli, spec, spec.nodes(), options.acceptHostKeys(), absent -> absent.size() == 1);
    return new OperationRunner(cli, cluster, options);
  }
}
