package futago.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// When the CI scripts leave out a part, in a small Git repository.
@Tag("slow")
class CiRecordsTest {
  private static final String SCRIPT =
      """
      set -euo pipefail
      source .ci/lib/parts.sh
      source .ci/lib/tests.sh
      install_lab_packages() { :; }
      install_old_postgresql() { :; }
      run_tests() { eval "${DURING:-}"; }
      part first "First"
      part_first() {
        lab_tests lab -Dtest='*Test,!OtherTest,!OneTest#skipped'
      }
      part second "Second"
      part_second() {
        run_tests 'slow|medium'
      }
      extra_part third "Third"
      ignores third docs
      part_third() {
        touch "$TMPDIR/third-has-run"
      }
      run_parts continue "$@"
      """;

  @TempDir Path project;
  @TempDir Path records;

  @BeforeEach
  void passOnce() throws Exception {
    shell(0, "cp -R " + Shell.quote(Path.of(".ci").toAbsolutePath().toString()) + " .");
    Files.writeString(project.resolve(".ci/full"), SCRIPT);
    write("OneTest", "class OneTest extends Base {\n@Test\n/// See OtherTest.\nHelper helper;");
    write("Base", "@Tag(\"lab\")\nabstract class Base {");
    write("Helper", "class Helper { SharedTest shared;");
    write("SharedTest", "class SharedTest {\n@Test");
    write("OtherTest", "@Tag(\"lab\")\nclass OtherTest {\n@Test");
    write("PageTest", "class PageTest {\n@Tag(\"medium\")\n@Test\nread(\"docs/read.md\");");
    shell(0, "mkdir docs && touch code docs/read.md docs/other.md && git init && git add .");
    shell(0, "git -c user.name=CI -c user.email= commit -m Start");

    assertThat(shell(0, "bash .ci/full"))
        .contains("=== first", "=== second", "2 of 2")
        .doesNotContain("third");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          echo >code                                        | first second
          touch new                                         | first second
          rm code                                           | first second
          mv code other                                     | first second
          chmod +x code                                     | first second
          echo >>src/test/java/Helper.java                  | first second
          sed -i '2i export OPTION=1' .ci/full              | first second
          export FUTAGO_LAB_SUITE=bookworm                  | first
          export FUTAGO_LAB_SUITE=trixie                    | ~~
          echo >>src/test/java/OneTest.java                 | first
          echo >>src/test/java/SharedTest.java              | first
          echo >>src/test/java/OtherTest.java               | ~~
          cp src/test/java/{Other,New}Test.java             | first
          sed -i s/lab/slow/ src/test/java/OtherTest.java   | second
          rm src/test/java/PageTest.java                    | second
          echo >docs/read.md                                | second
          echo >docs/other.md                               | ~~
          sed -i s/skipped/another/ .ci/full                | first
          sed -i s/Second/Renamed/ .ci/full                 | ~~
          """)
  void aChangeRunsOnlyThePartsThatDependOnIt(String change, String parts) throws Exception {
    Stream<String> started =
        Pattern.compile("=== (\\w+):")
            .matcher(shell(0, change + "; bash .ci/full"))
            .results()
            .map(match -> match.group(1));

    assertThat(String.join(" ", started.toList())).isEqualTo(parts);
  }

  @Test
  void aPartWithOtherCommandsRunsOnlyOnRequestAndDependsOnAllThatItDoesNotIgnore()
      throws Exception {
    assertThat(records.resolve("third-has-run")).doesNotExist();
    shell(0, "bash .ci/full third");
    assertThat(records.resolve("third-has-run")).exists();

    assertThat(shell(0, "echo >docs/read.md; bash .ci/full --status")).contains("third");
    assertThat(shell(0, "git status --short")).isEqualTo(" M docs/read.md\n");
    assertThat(shell(0, "echo >>src/test/java/OtherTest.java; bash .ci/full --status"))
        .doesNotContain("third");
  }

  @Test
  void aFailureCancelsAnEarlierPassAndStaysInTheTableAfterARerun() throws Exception {
    String attempts = "first (attempts: %d, failed: 1, unfinished: 0)";
    assertThat(shell(1, "DURING='[ $part != first ]' bash .ci/full --all"))
        .contains("FAILED", "=== second", "1 of 2");
    assertThat(shell(0, "bash .ci/full --status")).contains("no pass", attempts.formatted(2));

    assertThat(shell(0, "bash .ci/full"))
        .contains("=== first", "2 of 2", attempts.formatted(3), "with these sources: first.")
        .doesNotContain("=== second");

    assertThat(shell(0, "echo >code; bash .ci/full")).doesNotContain("attempt");
  }

  @Test
  void anInterruptedAttemptIsShownToo() throws Exception {
    shell(1, "DURING='kill -KILL $$' bash .ci/full first || exit 1");

    assertThat(shell(0, "bash .ci/full"))
        .contains("=== first", "first (attempts: 3, failed: 0, unfinished: 1)");
  }

  @Test
  void aPassDoesNotCountIfItsSourcesChangeMeanwhile() throws Exception {
    assertThat(shell(1, "DURING='echo >>src/test/java/OneTest.java' bash .ci/full --all"))
        .contains("OUTDATED", "1 of 2");
    assertThat(shell(0, "git checkout . && bash .ci/full --status")).contains("1 of 2");
  }

  private void write(String name, String source) throws Exception {
    Path directory = Files.createDirectories(project.resolve("src/test/java"));
    Files.writeString(directory.resolve(name + ".java"), source + "\n}\n");
  }

  private String shell(int status, String command) throws Exception {
    var builder =
        new ProcessBuilder("bash", "-c", command)
            .directory(project.toFile())
            .redirectErrorStream(true);
    builder.environment().put("FUTAGO_CI_RECORDS", records.toString());
    builder.environment().put("TMPDIR", records.toString());
    builder.environment().remove("FUTAGO_LAB_SUITE");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(status);
    return output;
  }
}
