package futago.cli.lab;

import futago.cli.context.Cli;
import futago.practice.lab.Lab;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `futago lab exec`: runs a local command, such as Futago itself, inside the lab's network. Futago
/// then uses the lab's own `known_hosts` file, which has the nodes' host keys.
@Command
final class LabExecCommand implements Callable<Integer> {
  /// The environment variable that overrides the path of the user's `known_hosts` file.
  static final String KNOWN_HOSTS = "FUTAGO_KNOWN_HOSTS";

  private final Cli cli;

  @Mixin private final LabOption option = new LabOption();

  @Parameters(paramLabel = "COMMAND", arity = "1..*", descriptionKey = "lab-command")
  private List<String> command = List.of();

  LabExecCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() throws Exception {
    Lab lab = option.lab(cli);
    Map<String, String> environment = Map.of(KNOWN_HOSTS, lab.files().knownHosts().toString());
    return new AsRoot(cli, lab)
        .run(() -> cli.context().programs().run(lab.insideCommand(command), environment));
  }
}
