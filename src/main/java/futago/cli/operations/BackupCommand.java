package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.plan.OperationOptions;
import futago.stage.backup.BackupOperation;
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
    try (var site = new BackupSite(cli, options.file().read(cli).withoutWitness(), options)) {
      return site.run(BackupOperation.backUp(full));
    }
  }
}
