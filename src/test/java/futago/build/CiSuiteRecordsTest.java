package futago.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which passes of the real CI scripts an edit voids, in a copy of this project.
@Tag("slow")
class CiSuiteRecordsTest {
  private static final List<String> COPIED =
      List.of(".ci", "README.md", "docs", "installer-resources", "pom.xml", "src");

  /// The parts that are not keyed on a selection of tests.
  private static final String WITHOUT_TESTS = "run (build|readme|shellcheck|workflows)|full judges";

  @TempDir static Path project;
  @TempDir static Path logs;

  private static Map<String, List<String>> digests;

  @BeforeAll
  static void copyProject() throws Exception {
    String target = Shell.quote(project.toString());
    String copy = "cp -R %s %s && git init -q %2$s".formatted(Shell.quote(COPIED), target);
    assertThat(new ProcessBuilder("sh", "-c", copy).start().waitFor()).isZero();
    digests = currentDigests();
  }

  /// `run slow` checks the format of all sources, and `deb` and `windows` package the manual.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          src/test/java/futago/endtoend/StaleDataLabTest.java | full stale_data, run slow
          src/test/java/futago/endtoend/RestoreLabTest.java   | full restores_host, full restores_share, run slow
          src/test/java/futago/stage/FenceDeviceTest.java     | run slow, run tools
          src/test/java/futago/text/TextsTest.java            | run slow
          src/test/resources/window/work.txt                  | full gui, full gui_slow, run slow
          docs/dev/lab.md                                     | full deb, full windows, run slow
          docs/dev/dependencies.md                            | full deb, full windows, run medium, run slow
          """)
  void anEditToOneTestOrPageVoidsOnlyThePartsThatUseIt(String file, String parts) throws Exception {
    assertThat(voidedBy(file)).containsExactly(parts.split(", ", -1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"installer-resources/guard/futago-guard.sh", "pom.xml", ".ci/lib/tests.sh"})
  void anEditToTheProductOrItsBuildVoidsEveryPart(String file) throws Exception {
    assertThat(voidedBy(file)).hasSizeGreaterThan(60).isEqualTo(parts());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/test/java/futago/endtoend/LabCluster.java",
        "src/test/resources/endtoend/prepare-node.sh"
      })
  void anEditToAFixtureVoidsEveryPartWithTests(String file) throws Exception {
    assertThat(voidedBy(file))
        .containsExactlyElementsOf(
            parts().stream().filter(part -> !part.matches("full (deb|windows)")).toList());
  }

  /// Compares the scripts' reading of the sources with the annotations that JUnit sees.
  @ParameterizedTest
  @ValueSource(strings = {".ci/run", ".ci/full"})
  void everyPartDependsOnEachTestThatItSelects(String name) throws Exception {
    var script = new CiScript(project, name);
    Map<String, List<String>> inputs =
        script.linesByPart(listInputs(), "cut -f 2 \"$logs/inputs/$name\"");
    List<TaggedMethod> tests = TaggedMethod.all();

    assertThat(script.runs())
        .isNotEmpty()
        .allSatisfy((part, runs) ->
            assertThat(
                    tests.stream()
                        .filter(test -> runs.stream().anyMatch(run -> run.selects(test)))
                        .map(TaggedMethod::source))
                .as(part)
                .isNotEmpty()
                .isSubsetOf(inputs.get(part)));
  }

  @Test
  void theLabRunsDebian13ExceptInTheGroupsForDebian12() throws Exception {
    Map<String, List<String>> runs =
        new CiScript(project, ".ci/full").linesByPart("", "test_runs \"$name\"");

    assertThat(runs.get("faults")).singleElement().asString().contains("lab.suite=trixie");
    assertThat(runs.keySet())
        .filteredOn(part -> runs.get(part).getFirst().contains("lab.suite=bookworm"))
        .containsExactlyInAnyOrder(
            "debian12", "major_upgrade", "witness_upgrade", "abandoned_upgrade");
  }

  private static List<String> parts() {
    return digests.keySet().stream().filter(part -> !part.matches(WITHOUT_TESTS)).toList();
  }

  private static List<String> voidedBy(String file) throws Exception {
    Path edited = project.resolve(file);
    String original = Files.readString(edited);
    Files.writeString(edited, original + "\n");
    try {
      Map<String, List<String>> after = currentDigests();
      return parts().stream().filter(part -> !after.get(part).equals(digests.get(part))).toList();
    } finally {
      Files.writeString(edited, original);
    }
  }

  private static Map<String, List<String>> currentDigests() throws Exception {
    var all = new TreeMap<String, List<String>>();
    for (String script : List.of("run", "full")) {
      new CiScript(project, ".ci/" + script)
          .linesByPart(listInputs(), "inputs_digest \"$name\"")
          .forEach((part, digest) -> all.put(script + " " + part, digest));
    }
    return all;
  }

  private static String listInputs() {
    return "logs=" + Shell.quote(logs.toString()) + "; list_inputs \"${part_names[@]}\"";
  }
}
