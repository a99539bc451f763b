package futago.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Checks that CI runs every tagged test. `mvn verify` skips them all, so a test that no part
/// selects would never run.
class CiGroupsTest {
  @Test
  void ciRunsEveryTaggedTestExceptBenchmarks() throws Exception {
    var runs = new ArrayList<>(runsOf(".ci/run"));
    runs.addAll(runsOf(".ci/full"));
    // This script runs its tests in a root file system of its own.
    assertThat(Files.readString(Path.of(".ci/judges"))).contains("futago.groups=judges");
    runs.add(SurefireRun.of("judges"));

    assertThat(TaggedMethod.all())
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
    var test = new TaggedMethod("futago.ui.frame.TalkTest", "runs", "slow");

    assertThat(SurefireRun.of("slow -Dtest=*Test").selects(test)).isTrue();
    assertThat(SurefireRun.of("slow -Dtest=*Test,!futago.ui.**.*Test").selects(test)).isFalse();
    assertThat(SurefireRun.of("slow -Dtest=TalkTest,!TalkTest#ru*").selects(test)).isFalse();
    assertThat(SurefireRun.of("tools").selects(test)).isFalse();
  }

  private static List<SurefireRun> runsOf(String script) throws IOException, InterruptedException {
    return new CiScript(Path.of("").toAbsolutePath(), script)
        .runs().values().stream().flatMap(List::stream).toList();
  }
}
