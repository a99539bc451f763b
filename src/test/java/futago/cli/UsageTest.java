package futago.cli;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.context.Cli;
import futago.cli.context.ExitStatus;
import futago.cli.progress.Style;
import futago.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class UsageTest {
  @TempDir private Path home;

  @Test
  void withoutACommandThereIsTheWindow() throws IOException {
    Path file = Files.createFile(home.resolve("双子 1.futago"));
    var cli = new TestCli(home);
    var opened = new ArrayList<String>();
    cli.window =
        (language, named) -> {
          opened.add(language + named.map(Path::toString).orElse(""));
          return Optional.empty();
        };

    for (String typed : List.of("", "--lang ja", "FILE", "--lang ja FILE --no-color")) {
      String[] words =
          Stream.of(typed.split(" ", -1))
              .filter(word -> !word.isEmpty())
              .map(word -> word.equals("FILE") ? file.toString() : word)
              .toArray(String[]::new);
      assertThat(cli.run(words)).as(typed).isEqualTo(new TestCli.Result(0, "", ""));
    }

    assertThat(opened).containsExactly("en", "ja", "en" + file, "ja" + file);
  }

  @Test
  void withoutAWindowTheFilesHostsAreLookedAt() throws IOException {
    var cli = new TestCli(home);
    Path file = Files.writeString(home.resolve("cluster.json"), cli.run("init").out());
    TestCli.Result result = cli.run(file.toString());
    assertThat(result.err()).contains("DISPLAY");
    assertThat(result.out()).isEqualTo(cli.run("check", file.toString()).out());
  }

  @Test
  void aWindowThatFailsIsSaidInALine() {
    var cli = new TestCli(home);
    cli.window =
        (_, _) -> {
          throw new IllegalStateException("no toolkit");
        };
    TestCli.Result result = cli.run();
    assertThat(result.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(result.err()).contains("no toolkit").contains("debug.0.log");
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void everyCommandHasHelpWithExamplesAndAWordForEachOption(String language) {
    Locale locale = Locale.of(language);
    var cli = new TestCli(home);
    for (List<String> command : commands()) {
      var words = new ArrayList<>(command);
      words.addAll(List.of("--help", "--lang", language));
      TestCli.Result result = cli.run(words.toArray(String[]::new));
      assertThat(result.status()).as(command.toString()).isZero();
      assertThat(result.out())
          .as(command.toString())
          .contains(language.equals("en") ? "Examples:" : "例:")
          .doesNotContain("cli.help")
          .doesNotContain("\u001b");
    }
    HelpTexts texts = new HelpTexts(root(), Texts.in(locale));
    everyDescriptionIn(root(), texts);
  }

  @Test
  void theHelpBeginsWithTheFirstFiveCommands() {
    String help = new TestCli(home).run("--help").out();

    assertThat(help)
        .containsPattern(
            "Get started:\\n  demo .*\\n  init .*\\n  check .*\\n  apply .*\\n  status .*\\n\\n");
    assertThat(CommandGroups.names())
        .containsExactlyInAnyOrderElementsOf(FutagoCommand.commands().keySet());
  }

  @Test
  void everyOperationAcceptsYesAndConfirm() {
    assertThat(root().getSubcommands().values())
        .map(command -> command.getCommandSpec().optionsMap())
        .filteredOn(options -> options.containsKey("--dry-run"))
        .hasSizeGreaterThan(20)
        .allSatisfy(options -> assertThat(options).containsKeys("-y", "--yes", "--confirm"));
  }

  @Test
  void everyReleasedOptionStillExists() throws IOException {
    CommandLine root = root();
    for (String line : Files.readAllLines(Path.of("src/test/resources/compat/options.txt"))) {
      List<String> words = List.of(line.strip().split(" ", -1));
      CommandLine command = root;
      for (String name : words.subList(0, words.size() - 1)) {
        command = command.getSubcommands().get(name);
      }
      assertThat(command.getCommandSpec().optionsMap()).as(line).containsKey(words.getLast());
    }
  }

  private static void everyDescriptionIn(CommandLine command, HelpTexts texts) {
    command.getCommandSpec().args().stream()
        .filter(argument -> !argument.hidden())
        .forEach(argument ->
            assertThat(argument.description())
                .as(command.getCommandSpec().qualifiedName() + " " + argument.paramLabel())
                .isNotEmpty());
    assertThat(texts.keySet())
        .contains(command.getCommandSpec().qualifiedName(".") + ".usage.header");
    command.getSubcommands().values().forEach(sub -> everyDescriptionIn(sub, texts));
  }

  private static List<List<String>> commands() {
    var all = new ArrayList<List<String>>();
    collect(root(), List.of(), all);
    return all;
  }

  private static void collect(CommandLine command, List<String> words, List<List<String>> all) {
    all.add(words);
    command
        .getSubcommands()
        .forEach((name, sub) -> {
          var longer = new ArrayList<>(words);
          longer.add(name);
          collect(sub, longer, all);
        });
  }

  private static CommandLine root() {
    return FutagoCommand.commandLine(
        new Cli(
            new TestCli(Path.of("/")).context(System.out, System.err),
            Texts.in(Locale.ENGLISH),
            Style.PLAIN));
  }
}
