package futago.cli.lab;

import futago.cli.context.Cli;
import futago.cli.context.ParentCommand;
import picocli.CommandLine;

/// `futago lab`: the parent of the practice lab's subcommands.
public final class LabCommand {
  private LabCommand() {}

  /// Builds the command with its subcommands.
  public static CommandLine with(Cli cli) {
    return new CommandLine(new ParentCommand())
        .addSubcommand("up", new LabUpCommand(cli))
        .addSubcommand("status", new LabStatusCommand(cli))
        .addSubcommand("ssh", new LabSshCommand(cli))
        .addSubcommand("exec", new LabExecCommand(cli))
        .addSubcommand("power", new LabPowerCommand(cli))
        .addSubcommand("network", new LabNetworkCommand(cli))
        .addSubcommand("down", new LabDownCommand(cli));
  }
}
