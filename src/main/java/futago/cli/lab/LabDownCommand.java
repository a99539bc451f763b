package futago.cli.lab;

import futago.cli.context.Cli;
import futago.cli.context.ExitStatus;
import futago.practice.lab.Lab;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `futago lab down`: stops a practice lab and all of its processes.
@Command
final class LabDownCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final LabOption option = new LabOption();

  @Option(names = "--keep-disks", descriptionKey = "keep-disks")
  private boolean keepDisks;

  LabDownCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    Lab lab = option.lab(cli);
    return new AsRoot(cli, lab)
        .takeDown(() -> {
          lab.down(keepDisks);
          return ExitStatus.DONE;
        });
  }
}
