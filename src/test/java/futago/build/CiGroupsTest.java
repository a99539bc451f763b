package futago.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/// Checks that CI runs every tagged test. `mvn verify` skips them all, so a test that no part
/// selects would never run.
class CiGroupsTest {
  private static final Path SOURCES = Path.of("src/test/java");

  /// Takes the place of a script's last line. It calls each part that runs tests, and prints the
  /// tag and the options of each run.
  private static final String PRINT_RUNS =
      """
      run_tests() { echo "$*"; }
      lab_tests() { echo "$*"; }
      for helper in build build_release test_deb $(compgen -A function install_); do eval "$helper() { release=; }"; done
      for name in "${part_names[@]}"; do
        [[ $(declare -f "part_$name") != *'_tests '* ]] || "part_$name"
      done
      """;

  /// One run of Surefire.
  ///
  /// @param patterns the value of `-Dtest`
  private record TestRun(String tag, List<String> patterns) {
    static TestRun of(String line) {
      List<String> words = List.of(line.split(" ", -1));
      String patterns =
          words.stream().filter(word -> word.startsWith("-Dtest=")).findFirst().orElse("=*Test");
      return new TestRun(
          words.getFirst(), List.of(patterns.substring(patterns.indexOf('=') + 1).split(",", -1)));
    }

    boolean selects(TaggedTest test) {
      return List.of(tag.split("\\|", -1)).contains(test.tag())
          && patterns.stream()
              .anyMatch(pattern -> !pattern.startsWith("!") && test.matches(pattern))
          && patterns.stream()
              .noneMatch(pattern -> pattern.startsWith("!") && test.matches(pattern.substring(1)));
    }
  }

  private record TaggedTest(String className, String method, String tag) {
    boolean matches(String pattern) {
      String[] classAndMethod = pattern.split("#", -1);
      return className.matches("(.*\\.)?" + regex(classAndMethod[0]))
          && (classAndMethod.length == 1
              || Stream.of(classAndMethod[1].split("\\+", -1))
                  .anyMatch(glob -> method.matches(regex(glob))));
    }

    private static String regex(String glob) {
      return Pattern.quote(glob).replace("**.", "\\E(.+\\.)?\\Q").replace("*", "\\E[^.]*\\Q");
    }
  }

  @Test
  void ciRunsEveryTaggedTestExceptBenchmarks() throws Exception {
    var runs = new ArrayList<>(runsOf(".ci/run"));
    runs.addAll(runsOf(".ci/full"));
    // This script runs its tests in a root file system of its own.
    assertThat(Files.readString(Path.of(".ci/judges"))).contains("futago.groups=judges");
    runs.add(TestRun.of("judges"));

    assertThat(taggedTests())
        .hasSizeGreaterThan(100)
        .filteredOn(test -> !test.tag().equals("benchmark"))
        .filteredOn(test -> runs.stream().noneMatch(run -> run.selects(test)))
        .as("tests that CI never runs")
        .isEmpty();
  }

  @Test
  void pullRequestsRunTheTestCommandOfTheReadme() throws IOException {
    String command =
        Files.readAllLines(Path.of("README.md")).stream()
            .filter(line -> line.contains("# run the tests"))
            .map(line -> line.substring(0, line.indexOf('#')).strip())
            .findFirst()
            .orElseThrow();

    assertThat(Files.readString(Path.of(".github/workflows/tests.yml")))
        .contains("pull_request:", "- run: " + command + "\n");
  }

  @Test
  void anExclusionIsSeen() {
    var test = new TaggedTest("futago.ui.frame.TalkTest", "runs", "slow");

    assertThat(TestRun.of("slow -Dtest=*Test").selects(test)).isTrue();
    assertThat(TestRun.of("slow -Dtest=*Test,!futago.ui.**.*Test").selects(test)).isFalse();
    assertThat(TestRun.of("slow -Dtest=TalkTest,!TalkTest#ru*").selects(test)).isFalse();
    assertThat(TestRun.of("tools").selects(test)).isFalse();
  }

  private static List<TestRun> runsOf(String script) throws IOException, InterruptedException {
    String text = Files.readString(Path.of(script));
    String program = text.substring(0, text.lastIndexOf("run_parts ")) + PRINT_RUNS;
    Process bash =
        new ProcessBuilder("bash", "-c", program, script).redirectErrorStream(true).start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(bash.waitFor()).as(output).isZero();
    return output.lines().map(TestRun::of).toList();
  }

  private static List<TaggedTest> taggedTests() throws IOException, ClassNotFoundException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(SOURCES)) {
      files = all.filter(file -> file.toString().endsWith("Test.java")).toList();
    }
    var tests = new ArrayList<TaggedTest>();
    for (Path file : files) {
      String name =
          SOURCES.relativize(file).toString().replace(".java", "").replaceAll("[/\\\\]", ".");
      Class<?> type = Class.forName(name, false, CiGroupsTest.class.getClassLoader());
      for (Method method : type.getDeclaredMethods()) {
        if (AnnotationSupport.isAnnotated(method, Testable.class)) {
          Stream.<AnnotatedElement>of(type, method)
              .flatMap(
                  element ->
                      AnnotationSupport.findRepeatableAnnotations(element, Tag.class).stream())
              .forEach(tag -> tests.add(new TaggedTest(name, method.getName(), tag.value())));
        }
      }
    }
    return tests;
  }
}
