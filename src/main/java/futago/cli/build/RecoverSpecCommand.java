package futago.cli.build;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LoginPrompts;
import futago.cli.ask.NewMachineOptions;
import futago.cli.ask.SecretPrompt;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.cluster.reading.NodeAccess;
import futago.operation.recover.NewMachines;
import futago.operation.recover.RecoveryFromBackups;
import futago.operation.recover.SpecRecovery;
import futago.spec.InvalidSpecException;
import futago.spec.NodeSpec;
import futago.spec.OffsiteLocation;
import futago.spec.SshLogin;
import futago.spec.SshSpec;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `futago recover-spec`: writes a lost `cluster.json` again, from the configuration on a node, or
/// for new machines from the backups.
@Command
public final class RecoverSpecCommand implements Callable<Integer> {
  private final Cli cli;

  @Parameters(index = "0", paramLabel = "[USER@]HOST[:PORT]", descriptionKey = "destination")
  private String destination = "";

  @Option(names = "--identity", paramLabel = "FILE", descriptionKey = "identity")
  private Optional<String> identity = Optional.empty();

  @Option(names = "--jump", paramLabel = "HOST", descriptionKey = "jump")
  private Optional<String> jump = Optional.empty();

  @Option(names = "--out", paramLabel = "FILE", descriptionKey = "out")
  private Path file = Path.of("cluster.json");

  @Option(names = "--from", paramLabel = "LOCATION", descriptionKey = "recover-from")
  private Optional<String> from = Optional.empty();

  @Mixin private final NewMachineOptions machines = new NewMachineOptions();
  @Mixin private final HostKeyOption hostKeys = new HostKeyOption();

  public RecoverSpecCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    SshSpec login = login();
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new CliFailure(ExitStatus.REFUSED, "recover.exists", file.toString());
    }
    if (from.isPresent()) {
      return fromBackups(login);
    }
    if (machines.areGiven()) {
      throw new CliFailure(ExitStatus.BAD_INPUT, "cli.recover.needs-from");
    }
    SpecRecovery.Result result = new SpecRecovery(access()).from(login);
    result.saveAs(file).forEach(line -> cli.out(cli.texts().format(line)));
    return result.gaps().isEmpty() ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  private int fromBackups(SshSpec third) throws Exception {
    OffsiteLocation place =
        from.flatMap(OffsiteLocation::parse)
            .orElseThrow(() -> new CliFailure(ExitStatus.BAD_INPUT, "recover.new.location"));
    NewMachines nodes = machines.read(cli, identity, jump);
    new RecoveryFromBackups(access(), SecretPrompt.resolver(cli))
        .from(place, third, nodes)
        .saveAs(file)
        .forEach(line -> cli.out(cli.texts().format(line)));
    return ExitStatus.DONE;
  }

  private Function<NodeSpec, NodeAccess> access() {
    return new LoginPrompts(cli, hostKeys.accept()).access();
  }

  private SshSpec login() throws CliFailure {
    try {
      return SshLogin.parse(destination, identity, jump);
    } catch (InvalidSpecException e) {
      throw new CliFailure(
          ExitStatus.BAD_INPUT, e.locatedProblems().stream().map(CliError::of).toList());
    }
  }
}
