package futago.cli;

import futago.build.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Keeps the generated part of `docs/commands.md` equal to what `--help` prints. The shared options
/// are described only once.
class CommandReferenceTest {
  private static final Path PAGE = Path.of("docs/commands.md");
  private static final String MARKER =
      "<!-- Generated below: mvn -q test -Dtest=CommandReferenceTest -Dfutago.golden=write -->\n";

  private static final Pattern SUBCOMMAND = Pattern.compile("(?m)^  ([a-z][a-z-]*)  ");

  /// An option's entry, whose continuation lines are indented further than any option.
  private static final Pattern OPTION = Pattern.compile("(?m)^ {2,6}-.*\\n( {7,}.*\\n)*");

  private final Set<String> describedOptions = new HashSet<>();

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
    help = withoutRepeatedOptions(help + "\n").replaceAll("\\n{3,}", "\n\n").strip();
    String title = ("futago " + String.join(" ", command)).strip();
    var text = new StringBuilder("\n## %s\n\n```text\n%s\n```\n".formatted(title, help));
    for (String name : subcommands(help)) {
      text.append(sections(Stream.concat(command.stream(), Stream.of(name)).toList()));
    }
    return text.toString();
  }

  private String withoutRepeatedOptions(String help) {
    return OPTION
        .matcher(help)
        .replaceAll(
            option -> describedOptions.add(option.group().replaceAll("\\s", "")) ? "$0" : "");
  }

  private static List<String> subcommands(String help) {
    String beforeExamples = help.split("\nExamples:\n", 2)[0];
    return SUBCOMMAND.matcher(beforeExamples).results().map(match -> match.group(1)).toList();
  }
}
