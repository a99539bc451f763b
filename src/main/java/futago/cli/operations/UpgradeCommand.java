package futago.cli.operations;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cli.plan.OperationOptions;
import futago.cli.plan.OperationRunner;
import futago.operation.Operation;
import futago.operation.upgrade.DeleteKeptData;
import futago.operation.upgrade.MajorUpgrade;
import futago.operation.upgrade.MajorUpgrade.Mode;
import futago.operation.upgrade.Rollback;
import futago.operation.upgrade.SystemUpgrade;
import futago.text.AsciiNormalizer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago upgrade`: moves the cluster to another major version of PostgreSQL or of Debian, or
/// back.
@Command
public final class UpgradeCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final OperationOptions options = new OperationOptions();

  @Option(names = "--postgresql", paramLabel = "VERSION", descriptionKey = "upgrade-postgresql")
  private Optional<String> version = Optional.empty();

  @Option(names = "--os", descriptionKey = "upgrade-os")
  private boolean system;

  @Option(names = "--check", descriptionKey = "upgrade-check")
  private boolean check;

  @Option(names = "--rehearse", descriptionKey = "upgrade-rehearse")
  private boolean rehearse;

  @Option(names = "--rollback", descriptionKey = "upgrade-rollback")
  private boolean rollback;

  @Option(names = "--delete-old-data", descriptionKey = "upgrade-delete")
  private boolean deleteOldData;

  public UpgradeCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    Operation operation = system ? systemUpgrade() : majorUpgrade();
    try (var runner = new OperationRunner(cli, options)) {
      return runner.run(operation, options.consent());
    }
  }

  private Operation systemUpgrade() throws CliFailure {
    if (version.isPresent() || rehearse || deleteOldData || (check && rollback)) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.upgrade.os-alone");
    }
    if (rollback) {
      return new SystemUpgrade(SystemUpgrade.Mode.ROLLBACK);
    }
    return new SystemUpgrade(check ? SystemUpgrade.Mode.CHECK : SystemUpgrade.Mode.UPGRADE);
  }

  private Operation majorUpgrade() throws CliFailure {
    long tasks =
        Stream.of(version.isPresent(), rollback, deleteOldData).filter(given -> given).count();
    if (tasks != 1 || (check && rehearse) || ((check || rehearse) && version.isEmpty())) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.upgrade.one-task");
    }
    if (deleteOldData) {
      return new DeleteKeptData();
    }
    Path file = Path.of(options.file().typed());
    if (rollback) {
      return new Rollback(file);
    }
    Mode mode = rehearse ? Mode.REHEARSE : Mode.UPGRADE;
    return new MajorUpgrade(
        AsciiNormalizer.text(version.orElseThrow()).strip(), check ? Mode.CHECK : mode, file);
  }
}
