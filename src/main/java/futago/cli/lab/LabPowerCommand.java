package futago.cli.lab;

import futago.cli.context.Cli;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.practice.lab.Lab;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `futago lab power`: powers a node of the lab on, or cuts its power.
@Command
final class LabPowerCommand implements Callable<Integer> {
  private final Cli cli;

  @Mixin private final LabOption option = new LabOption();

  @Parameters(index = "0", paramLabel = "NODE", descriptionKey = "lab-power-node")
  private String node = "";

  @Parameters(index = "1", paramLabel = "on|off", descriptionKey = "lab-power")
  private String state = "";

  @Option(names = "--blank", descriptionKey = "lab-blank")
  private boolean blank;

  LabPowerCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    if (!List.of("on", "off").contains(state)) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.lab.choice", state, "on, off");
    }
    Lab lab = option.lab(cli);
    return new AsRoot(cli, lab)
        .run(() -> {
          if (blank) {
            lab.blank(node);
          }
          if (state.equals("on")) {
            lab.powerOn(node);
          } else {
            lab.powerOff(node);
          }
          return ExitStatus.DONE;
        });
  }
}
