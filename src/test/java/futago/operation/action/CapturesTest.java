package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.build.UtcTimeZone;
import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.Captures;
import futago.cluster.reading.Example;
import futago.cluster.reading.Fields;
import futago.cluster.reading.Situation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares Futago's interpretation of every captured cluster, and of edited variants, with golden
/// files. Each file starts with a description in the format of {@link Situation}. To update the
/// files, or to complete a new file that has only a description, run `mvn -q test
/// -Dtest=CapturesTest -Dfutago.golden=write`.
@ExtendWith(UtcTimeZone.class)
class CapturesTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/cluster/golden");

  /// The prefix of a description line.
  private static final String MARK = "> ";

  /// The prefix of a directive that adds an action to the default list.
  private static final String TRY = "try ";

  /// The directive that adds the full commands and the Japanese status.
  private static final String WHOLE = "whole";

  static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.sorted().toList();
    }
  }

  private static List<String> marked(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> line.startsWith(MARK))
        .map(line -> line.substring(MARK.length()))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("files")
  void isSaidAsItWas(Path file) throws IOException {
    List<String> marked = marked(file);
    String text = text(marked);
    if ("write".equals(System.getProperty("futago.golden"))) {
      Files.writeString(file, text);
    }
    assertThat(text)
        .as("what is made of it has changed; if that is meant: -Dfutago.golden=write")
        .isEqualTo(Files.readString(file));
  }

  @Test
  void noCaptureIsLeftOut() throws IOException {
    var told = new ArrayList<String>();
    for (Path file : files()) {
      told.add(marked(file).getFirst());
    }
    for (String stack : List.of(Captures.DEBIAN_12, Captures.DEBIAN_13)) {
      assertThat(Captures.states(stack)).allMatch(state -> told.contains(stack + " " + state));
    }
  }

  private static String text(List<String> marked) {
    List<String> nodes =
        marked.stream().filter(line -> !line.startsWith(TRY) && !line.equals(WHOLE)).toList();
    boolean whole = marked.contains(WHOLE);
    ClusterStatus status = Situation.of(nodes).status();
    boolean el6 = nodes.getFirst().startsWith(Situation.EL6);
    var telling = new Telling(el6 ? Example.EL6 : Example.SPEC, status, whole);
    for (Locale language : List.of(Locale.ENGLISH, Locale.JAPANESE)) {
      assertThat(telling.status(language))
          .as("every text is there")
          .noneMatch(line ->
              line.matches(".*(cluster\\.(text|node|finding|refused|unreadable)|\\{\\d).*"));
    }
    var lines = new ArrayList<String>();
    marked.forEach(line -> lines.add(MARK + line));
    add("futago status", telling.status(Locale.ENGLISH), lines);
    if (whole) {
      add("futago --lang ja status", telling.status(Locale.JAPANESE), lines);
    }
    add("The picture", telling.picture(), lines);
    add("What was read", Fields.of("cluster", status), lines);
    List<String> more =
        marked.stream()
            .filter(line -> line.startsWith(TRY))
            .map(line -> line.substring(TRY.length()))
            .toList();
    add("Actions now", telling.actions(more), lines);
    add("After an action", telling.verdicts(), lines);
    return String.join("\n", lines) + "\n";
  }

  private static void add(String title, List<String> part, List<String> lines) {
    lines.add("");
    lines.add("== " + title);
    lines.addAll(part);
  }
}
