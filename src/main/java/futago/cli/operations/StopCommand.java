package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.operation.power.StopCluster;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago stop`: stops the database and the cluster software, for a planned power cut.
@Command
public final class StopCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  @Option(names = "--power-off", descriptionKey = "power-off")
  private boolean powerOff;

  public StopCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    try (var runner = new OperationRunner(cli, options)) {
      return runner.run(new StopCluster(powerOff), options.consent());
    }
  }
}
