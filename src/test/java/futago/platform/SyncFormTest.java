package futago.platform;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.ShellScript;
import futago.operation.build.Plans;
import futago.stage.TalkFixture;
import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// In the Rust coreutils of Ubuntu 26.04, `sync FILE` flushes every file system and reports no
/// error. `sync -d FILE` flushes only that file or directory in both implementations.
class SyncFormTest {
  private static final String COMMAND_START =
      "(?:^|[;&|({!\"'`]|\\b(?:then|do|else|if|exec)\\s|timeout [^;&|]*\\s|bin/)\\s*";

  /// Matches a command line, and a list of arguments in Java. A quotation mark after the space can
  /// also end a Java string to which the file's name is added.
  private static final Pattern PLAIN_FORM =
      Pattern.compile(
          COMMAND_START + "sync +(?:-- +)?[\\w\"'$%./\\\\{]" + "|\"sync\",\\s*(?!\\s|\"-[-\\w])",
          Pattern.MULTILINE);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sync \"$file\"",
        "cat >new && sync new && mv new old",
        "{ sync .; }",
        "if sync /etc/fstab; then",
        "timeout 5 sync -- $file",
        "Run.script(\"sync \" + path)",
        "Run.script(\"echo >%1$s; sync %1$s\")",
        "Run.asRoot(\n    \"sync\",\n    image)"
      })
  void thePlainFormIsRecognized(String text) {
    assertThat(text).containsPattern(PLAIN_FORM);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sync -d \"$file\"",
        "sync --file-system .",
        "a && sync && b",
        "initdb --no-sync data",
        "the initial sync from alice",
        "Run.asRoot(\"sync\", \"-d\", image)"
      })
  void otherFormsAreNot(String text) {
    assertThat(text).doesNotContainPattern(PLAIN_FORM);
  }

  @Test
  void noSourceHasThePlainForm() throws IOException {
    var found = new ArrayList<String>();
    for (String directory : List.of("installer-resources", "src/main/java")) {
      try (Stream<Path> tree = Files.walk(Path.of(directory))) {
        for (Path file : tree.filter(SyncFormTest::canHoldCommands).toList()) {
          PLAIN_FORM
              .matcher(Files.readString(file).replaceAll("(?m)^\\s*(#|//).*", ""))
              .results()
              .forEach(match -> found.add(file + ": " + match.group()));
        }
      }
    }
    assertThat(found).isEmpty();
  }

  private static boolean canHoldCommands(Path file) {
    return Files.isRegularFile(file) && !file.toString().matches(".*\\.(png|md|properties)");
  }

  /// Its coreutils 8.4 rejects every option.
  @Test
  void centos6GetsNoOption() {
    var script = new ShellScript(Message::key);
    assertThat(ShellScript.header()).noneMatch(line -> line.matches(".*\\bsync -.*"));
    assertThat(Plans.installation(TalkFixture.input()).actions())
        .flatMap(script::lines)
        .isNotEmpty()
        .noneMatch(line -> line.matches(".*\\bsync -.*"));
  }
}
