package futago.cli.build;

import futago.cli.ask.HostKeyOption;
import futago.cli.ask.LoginPrompts;
import futago.cli.context.Cli;
import futago.cli.context.CliError;
import futago.cli.context.CliFailure;
import futago.cli.context.ExitStatus;
import futago.operation.recover.SpecRecovery;
import futago.spec.InvalidSpecException;
import futago.spec.SshLogin;
import futago.spec.SshSpec;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `futago recover-spec`: writes a lost `cluster.json` again from the configuration on a node.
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
    SpecRecovery.Result result =
        new SpecRecovery(new LoginPrompts(cli, hostKeys.accept()).access()).from(login);
    result.saveAs(file).forEach(line -> cli.out(cli.texts().format(line)));
    return result.gaps().isEmpty() ? ExitStatus.DONE : ExitStatus.FAILED;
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
