package futago.cli;

import futago.build.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Keeps the generated part of `docs/commands.md` equal to what `--help` prints. The global options
/// are listed only once.
class CommandReferenceTest {
  private static final Path PAGE = Path.of("docs/commands.md");
  private static final String MARKER =
      "<!-- Generated below: mvn -q test -Dtest=CommandReferenceTest -Dfutago.golden=write -->\n";

  private static final Pattern SUBCOMMAND = Pattern.compile("(?m)^  ([a-z][a-z-]*)  ");

  /// An option's entry, whose continuation lines are indented further than any option.
  private static final Pattern GLOBAL_OPTION =
      Pattern.compile("(?m)^ +(-h, --help|--debug|--lang=|--no-color).*\\n( {7,}.*\\n)*");

  @TempDir private Path home;

  @Test
  void thePageHasTheHelpOfEveryCommand() throws IOException {
    String page = Files.readString(PAGE);
    String introduction = page.substring(0, page.indexOf(MARKER) + MARKER.length());

    Golden.compare(PAGE, introduction + sections(List.of()));
  }

  /// The section of a command, followed by those of its subcommands.
  private String sections(List<String> command) {
    String[] arguments =
        Stream.concat(command.stream(), Stream.of("--help", "--lang", "en")).toArray(String[]::new);
    String help = new TestCli(home).run(arguments).out().replaceAll("(?m) +$", "").strip();
    if (!command.isEmpty()) {
      help =
          GLOBAL_OPTION.matcher(help + "\n").replaceAll("").replaceAll("\\n{3,}", "\n\n").strip();
    }
    String title = ("futago " + String.join(" ", command)).strip();
    var text = new StringBuilder("\n## %s\n\n```text\n%s\n```\n".formatted(title, help));
    for (String name : subcommands(help)) {
      text.append(sections(Stream.concat(command.stream(), Stream.of(name)).toList()));
    }
    return text.toString();
  }

  private static List<String> subcommands(String help) {
    int heading = help.indexOf("\nCommands:\n");
    if (heading < 0) {
      return List.of();
    }
    String list = help.substring(heading + 1).split("\n\n", 2)[0];
    return SUBCOMMAND.matcher(list).results().map(match -> match.group(1)).toList();
  }
}
