package futago.cli.shell;

import futago.cli.context.Cli;
import futago.cli.context.ExitStatus;
import futago.command.Template;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `futago completion`: prints a shell completion script for Futago's commands and options.
@Command
public final class CompletionCommand implements Callable<Integer> {
  private final Cli cli;

  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "SHELL", descriptionKey = "shell")
  private ShellName shell = ShellName.BASH;

  /// The shells that have a completion template.
  @SuppressWarnings("unused") // picocli makes them of words
  private enum ShellName {
    BASH,
    ZSH,
    FISH,
    POWERSHELL
  }

  public CompletionCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() {
    String template = "shell/completion." + shell.name().toLowerCase(Locale.ROOT);
    cli.context()
        .out()
        .print(
            Template.render(template, Map.of("lists", lists(spec.root().commandLine()).toList())));
    return ExitStatus.DONE;
  }

  /// Returns the completion candidates of a command and, recursively, of its subcommands: one list
  /// of subcommands and one list of options for each.
  private static Stream<Map<String, String>> lists(CommandLine command) {
    String path = command.getCommandSpec().qualifiedName();
    return Stream.concat(
        Stream.of(
            list(path, command.getSubcommands().keySet().stream()),
            list(
                path + " -",
                command.getCommandSpec().options().stream()
                    .filter(option -> !option.hidden())
                    .map(OptionSpec::longestName))),
        command.getSubcommands().values().stream().flatMap(CompletionCommand::lists));
  }

  private static Map<String, String> list(String after, Stream<String> words) {
    return Map.of("after", after, "words", words.collect(Collectors.joining(" ")));
  }
}
