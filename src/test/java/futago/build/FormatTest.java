package futago.build;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.googlejavaformat.java.Formatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that all sources follow google-java-format. To reformat, run `mvn -q test
/// -Dtest=FormatTest -Dfutago.format=write`.
class FormatTest {
  private static final boolean WRITE = "write".equals(System.getProperty("futago.format"));

  /// Lists uncommitted sources and those changed in the last five commits.
  private static final String CHANGED =
      """
      git diff --name-only --relative HEAD -- src
      git ls-files --others --exclude-standard -- src
      git log -5 --name-only --relative --pretty= -- src
      """;

  private static List<Path> all() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src"))) {
      return files.filter(path -> path.toString().endsWith(".java")).toList();
    }
  }

  @Test
  void sourcesThatWereChangedLastAreFormatted() throws Exception {
    Process git =
        new ProcessBuilder("sh", "-ec", CHANGED)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    List<Path> changed;
    try (Stream<String> lines = git.inputReader().lines()) {
      changed = lines.map(Path::of).toList();
    }
    if (WRITE) {
      areFormatted(all());
    } else if (git.waitFor() == 0) {
      areFormatted(all().stream().filter(changed::contains).toList());
    } else {
      areFormatted(newest());
    }
  }

  /// The most recently modified sources, for when Git is missing or this is not a clone.
  private static List<Path> newest() throws IOException {
    Comparator<Path> byTime = Comparator.comparingLong(file -> file.toFile().lastModified());
    return all().stream().sorted(byTime.reversed()).limit(30).toList();
  }

  @Tag("slow")
  @Test
  void allSourcesAreFormatted() throws Exception {
    areFormatted(all());
  }

  private static void areFormatted(List<Path> files) throws Exception {
    var formatter = new Formatter();
    List<Path> wrong = new ArrayList<>();
    for (Path file : files) {
      String source = Files.readString(file);
      String formatted = formatter.formatSourceAndFixImports(source);
      if (formatted.equals(source)) {
        continue;
      }
      if (WRITE) {
        Files.writeString(file, formatted);
      } else {
        wrong.add(file);
      }
    }
    assertThat(wrong)
        .as("to repair: mvn -q test -Dtest=FormatTest -Dfutago.format=write")
        .isEmpty();
  }
}
