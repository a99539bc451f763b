package futago.cli;

import futago.build.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Keeps the index in `docs/commands.md` equal to the commands that `--help` lists.
class CommandReferenceTest {
  private static final Path PAGE = Path.of("docs/commands.md");
  private static final String MARKER =
      "<!-- Generated below: mvn -q test -Dtest=CommandReferenceTest -Dfutago.golden=write -->\n";

  /// A command and its summary, whose continuation lines are indented further.
  private static final Pattern ENTRY =
      Pattern.compile("(?m)^  ([a-z][a-z-]*)  +(.*(?:\\n {4,}.*)*)");

  @TempDir private Path home;

  @Test
  void thePageListsEveryCommand() throws IOException {
    String page = Files.readString(PAGE);
    String introduction = page.substring(0, page.indexOf(MARKER) + MARKER.length());
    String help = new TestCli(home).run("--help", "--lang", "en").out();
    String rows =
        ENTRY
            .matcher(help.split("\nExamples:\n", 2)[0])
            .results()
            .map(entry ->
                "| `%s` | %s |\n"
                    .formatted(entry.group(1), entry.group(2).replaceAll("\\s+", " ").strip()))
            .collect(Collectors.joining());
    Golden.compare(PAGE, introduction + "\n| Command | Purpose |\n|---|---|\n" + rows);
  }
}
