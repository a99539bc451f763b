package futago.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests loading a configuration with a `crm` stub that replays the output of Pacemaker 1.0.13 for
/// invalid files.
class CrmShell10Test {
  private static final Path CAPTURED = Path.of("src/test/resources/cluster/pacemaker-1.0.13");
  private static final String FILE = "/var/lib/futago/pgsql.crm";

  private final CrmShell10 shell = new CrmShell10();

  @TempDir private Path directory;
  private StubNode node;

  @BeforeEach
  void both() throws IOException {
    node =
        new StubNode(directory)
            .program("crm_mon", "cat src/test/resources/platform/crm_mon.txt")
            .program("crm", "cat \"$DIR/said\"");
  }

  /// Returns the captured errors for which the real `crm` still exited with status 0.
  static Stream<String> complaints() throws IOException {
    return Stream.of(Files.readString(CAPTURED.resolve("t-bad.txt")).split("(?m)^--- "))
        .filter(text -> text.contains("rc=0"))
        .filter(text ->
            !text.isBlank()
                && !text.startsWith("duplicate monitor")
                && !text.startsWith("no timeouts"));
  }

  @ParameterizedTest
  @MethodSource("complaints")
  void aFileThatWasNotCommittedIsAFailureWhateverTheStatus(String said) throws Exception {
    node.file("said", said);

    var result = node.run("dash", shell.load(FILE));

    assertThat(result.status()).isEqualTo(1);
    assertThat(result.output()).contains(said.lines().skip(1).findFirst().orElseThrow());
    assertThat(result.error()).contains("committed nothing of " + FILE);
  }

  @Test
  void thereAreComplaintsToTest() throws Exception {
    assertThat(complaints()).hasSizeGreaterThanOrEqualTo(7);
  }

  @Test
  void aWarningAboutATimeoutIsNoFailure() throws Exception {
    String warned =
        Stream.of(Files.readString(CAPTURED.resolve("t-bad.txt")).split("(?m)^--- "))
            .filter(text -> text.startsWith("no timeouts"))
            .findFirst()
            .orElseThrow();
    node.file("said", warned);

    assertThat(node.run("dash", shell.load(FILE)).status()).isZero();
  }
}
