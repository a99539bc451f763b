package futago.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When the CI scripts leave out a part, in a small Git repository.
@Tag("tools")
class CiRecordsTest {
  private static final String SCRIPT =
      """
      set -euo pipefail
      source .ci/lib/parts.sh
      part first "First"
      ignores first manual
      part_first() { eval "${FIRST:-}"; echo done; }
      part second "Second"
      part_second() { :; }
      extra_part third "Third"
      part_third() { :; }
      run_parts continue "$@"
      """;

  @TempDir Path project;
  @TempDir Path records;

  @BeforeEach
  void passOnce() throws Exception {
    Files.writeString(project.resolve("suite"), SCRIPT);
    shell(0, "cp -R " + Shell.quote(Path.of(".ci").toAbsolutePath().toString()) + " .");
    shell(
        0,
        "touch code manual && git init && git add . && git -c user.name=CI -c user.email= commit -m"
            + " Start");

    assertThat(shell(0, "bash suite"))
        .contains("=== first", "=== second", "2 of 2")
        .doesNotContain("third");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo >code",
        "touch new",
        "rm code",
        "mv code other",
        "chmod +x code",
        "export FUTAGO_LAB_SUITE=trixie"
      })
  void anyChangeMakesAPartRunAgain(String change) throws Exception {
    assertThat(shell(0, change + "; bash suite")).contains("=== first");
  }

  @Test
  void anIrrelevantFileIsIgnoredOnlyByThePartThatNamesIt() throws Exception {
    assertThat(shell(0, "echo >manual; bash suite"))
        .contains("=== second", "2 of 2")
        .doesNotContain("=== first");
    assertThat(shell(0, "git status --short")).isEqualTo(" M manual\n");
  }

  @Test
  void aFailureCancelsAnEarlierPassAndTheNextRunResumesThere() throws Exception {
    assertThat(shell(1, "FIRST=false bash suite --all")).contains("FAILED", "=== second", "1 of 2");
    assertThat(shell(0, "bash suite")).contains("=== first", "2 of 2").doesNotContain("=== second");
  }

  @Test
  void aPassDoesNotCountIfTheSourcesChangeMeanwhile() throws Exception {
    assertThat(shell(1, "FIRST='echo >code' bash suite --all")).contains("OUTDATED", "0 of 2");
    assertThat(shell(0, "bash suite --status")).contains("0 of 2");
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
