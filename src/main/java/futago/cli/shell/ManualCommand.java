package futago.cli.shell;

import futago.cli.context.Cli;
import futago.cli.context.ExitStatus;
import futago.command.Template;
import futago.local.FutagoVersion;
import futago.manual.ManualHtml;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `futago manual`: prints the help of all commands as a man page, or the whole manual as HTML.
@Command
public final class ManualCommand implements Callable<Integer> {
  /// The text width that fits next to man's left margin on an 80-column terminal.
  private static final int WIDTH = 72;

  private static final Pattern NON_ASCII = Pattern.compile("[^\\p{ASCII}]");

  private final Cli cli;

  @Spec private CommandSpec spec;

  @Option(names = "--html", descriptionKey = "manual-html")
  private boolean html;

  public ManualCommand(Cli cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() {
    if (html) {
      // The character references survive the encoding that Windows gives to redirected output.
      String document = ManualHtml.document(cli.texts().locale());
      cli.context()
          .out()
          .print(
              NON_ASCII
                  .matcher(document)
                  .replaceAll(each -> "&#" + each.group().codePointAt(0) + ";"));
      return ExitStatus.DONE;
    }
    CommandLine root = spec.root().commandLine();
    root.setUsageHelpWidth(WIDTH);
    List<Map<String, String>> commands = pages(root).toList();
    cli.context()
        .out()
        .print(
            Template.render(
                "shell/futago.1",
                Map.of(
                    "version", FutagoVersion.text(),
                    "does", roff(cli.text("cli.help.futago.usage.header")),
                    "commands", commands)));
    return ExitStatus.DONE;
  }

  private static Stream<Map<String, String>> pages(CommandLine command) {
    return Stream.concat(
        Stream.of(
            Map.of(
                "name", roff(command.getCommandSpec().qualifiedName()),
                "help", roff(command.getUsageMessage(Ansi.OFF).strip()))),
        command.getSubcommands().values().stream().flatMap(ManualCommand::pages));
  }

  /// Escapes text for roff.
  private static String roff(String text) {
    return text.replace("\\", "\\e").replace("-", "\\-").replaceAll("(?m)^([.'])", "\\\\&$1");
  }
}
