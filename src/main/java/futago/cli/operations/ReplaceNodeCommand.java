package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.plan.CliConnections;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.operation.ClusterContext;
import futago.operation.replace.ReplaceNode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `futago replace-node`: replaces a node, the witness or both with new hosts.
@Command
public final class ReplaceNodeCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  public ReplaceNodeCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterContext cluster =
        CliConnections.connectReplacingKeys(cli, options.file().read(cli), options);
    try (var runner = new OperationRunner(cli, cluster, options)) {
      return runner.run(
          new ReplaceNode(cli.context().home(), options.consent().conflictTokens()),
          options.consent());
    }
  }
}
