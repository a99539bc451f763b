package futago.cli.ask;

import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.operation.PlanningException;
import futago.operation.recover.NewMachines;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The options that name the machines onto which a cluster is restored.
public final class NewMachineOptions {
  @Option(names = "--node", paramLabel = "[USER@]HOST[:PORT]", descriptionKey = "new-node")
  private List<String> nodes = List.of();

  @Option(names = "--virtual-ip", paramLabel = "ADDRESS", descriptionKey = "new-virtual-ip")
  private Optional<String> virtualIp = Optional.empty();

  @Option(names = "--disk", paramLabel = "DEVICE", descriptionKey = "new-disk")
  private Optional<String> disk = Optional.empty();

  /// Whether any of them was given.
  public boolean areGiven() {
    return !nodes.isEmpty() || virtualIp.isPresent() || disk.isPresent();
  }

  /// Returns the machines, and prompts for what is missing.
  ///
  /// @param identity the private key of the logins
  /// @param jump their jump host
  public NewMachines read(Cli cli, Optional<String> identity, Optional<String> jump)
      throws CliFailure, PlanningException {
    var logins = new ArrayList<>(nodes);
    while (logins.size() < 2) {
      logins.add(ask(cli, Message.of("recover.new.ask.node", logins.size() + 1)));
    }
    String address =
        virtualIp.isPresent() ? virtualIp.get() : ask(cli, Message.of("recover.new.ask.address"));
    return NewMachines.parse(logins, identity, jump, address, disk);
  }

  private static String ask(Cli cli, Message question) throws CliFailure {
    return cli.context()
        .prompter()
        .flatMap(prompter -> prompter.line(cli.texts().format(question) + ": "))
        .filter(typed -> !typed.isBlank())
        .orElseThrow(() ->
            new CliFailure(
                ExitStatus.BAD_INPUT, List.of(CliError.of(Message.of("cli.recover.options")))));
  }
}
