package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.operation.power.StartCluster;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `futago start`: starts a stopped cluster, and waits for the database.
@Command
public final class StartCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  public StartCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    try (var runner = new OperationRunner(cli, options)) {
      return runner.run(new StartCluster(), options.consent());
    }
  }
}
