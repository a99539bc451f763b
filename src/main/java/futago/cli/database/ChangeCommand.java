package futago.cli.database;

import futago.cli.context.Cli;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.operation.Operation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/// A subcommand that runs one operation, and shows its SQL first.
abstract class ChangeCommand implements Callable<Integer> {
  final Cli cli;

  @Mixin final OperationOptions options = new OperationOptions();

  ChangeCommand(Cli cli) {
    this.cli = cli;
  }

  abstract Operation operation();

  /// Whether it takes long enough to need a display of its progress.
  boolean isLong() {
    return false;
  }

  @Override
  public final Integer call() throws Exception {
    try (var runner = new OperationRunner(cli, options)) {
      return (isLong() ? runner : runner.showingCommands()).run(operation(), options.consent());
    }
  }
}
