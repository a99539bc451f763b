package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.operation.grow.GrowDisk;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `futago grow`: extends DRBD and the file system to the space that was added to both disks.
@Command
public final class GrowCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  public GrowCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    try (var runner = new OperationRunner(cli, options)) {
      return runner.run(new GrowDisk(), options.consent());
    }
  }
}
