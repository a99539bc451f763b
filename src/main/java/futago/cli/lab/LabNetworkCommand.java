package futago.cli.lab;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.practice.lab.Lab;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `futago lab network`: cuts or restores the networks between the lab's nodes.
@Command
final class LabNetworkCommand implements Callable<Integer> {
  private static final List<String> CHOICES = List.of("cut", "cut-replication", "restore");

  private final Cli cli;

  @Mixin private final LabOption option = new LabOption();

  @Parameters(paramLabel = "CHANGE", descriptionKey = "lab-network")
  private String change = "";

  LabNetworkCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    if (!CHOICES.contains(change)) {
      throw new CliFailure(
          ExitStatus.BAD_INPUT, "cli.lab.choice", change, String.join(", ", CHOICES));
    }
    Lab lab = option.lab(cli);
    return new AsRoot(cli, lab)
        .run(() -> {
          lab.links().partition(change.equals("cut"), !change.equals("restore"));
          return ExitStatus.DONE;
        });
  }
}
