package futago.cli.lab;

import futago.cli.context.Cli;
import futago.cli.context.ExitStatus;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `futago lab`: the parent of the practice lab's subcommands.
@Command(synopsisSubcommandLabel = "COMMAND")
public final class LabCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  /// Builds the command with its subcommands.
  public static CommandLine with(Cli cli) {
    return new CommandLine(new LabCommand())
        .addSubcommand("up", new LabUpCommand(cli))
        .addSubcommand("status", new LabStatusCommand(cli))
        .addSubcommand("ssh", new LabSshCommand(cli))
        .addSubcommand("exec", new LabExecCommand(cli))
        .addSubcommand("power", new LabPowerCommand(cli))
        .addSubcommand("network", new LabNetworkCommand(cli))
        .addSubcommand("down", new LabDownCommand(cli));
  }

  @Override
  public Integer call() {
    spec.commandLine().usage(spec.commandLine().getOut());
    return ExitStatus.DONE;
  }
}
