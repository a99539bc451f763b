package futago.cli.build;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LockOption;
import futago.cli.ask.SpecFile;
import futago.cli.context.Cli;
import futago.cli.operation.RunSettings;
import futago.spec.ClusterSpec;
import futago.stage.backup.BackupOperation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago backup`: takes a backup now.
@Command
public final class BackupCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final SpecFile file = new SpecFile();
  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();
  @Mixin private final LockOption lock = new LockOption();
  @Mixin private final RunSettings settings = new RunSettings();

  @Option(names = "--full", descriptionKey = "backup-full")
  private boolean full;

  public BackupCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    ClusterSpec spec = file.read(cli).withoutWitness();
    String resumeCommand = "futago backup " + file.typed() + (full ? " --full" : "");
    try (var site = new BackupSite(cli, spec, hostKeys.accept(), settings, resumeCommand)) {
      return site.run(BackupOperation.backUp(full), lock.subjects(spec));
    }
  }
}
