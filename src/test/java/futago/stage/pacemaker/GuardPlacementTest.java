package futago.stage.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// When `futago-guard` moves the database, and above all when it does not. The real scripts run
/// against stubs; `FaultMatrixLabTest` covers real nodes.
@Tag("medium")
class GuardPlacementTest {
  @TempDir private Path directory;

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/guard/placement.csv", delimiter = '|')
  void decides(String situation, String scenario, String expected) throws IOException {
    var guard = new GuardFiles(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
    String script =
        Stream.of(
                    "cluster",
                    "clock",
                    "drbd",
                    "settings",
                    "pacemaker",
                    "clients",
                    "network",
                    "storage",
                    "placement",
                    "promotion")
                .map(guard::script)
                .collect(Collectors.joining())
            + Files.readString(Path.of("src/test/resources/guard/stubs.sh"))
            + scenario;

    LocalShell.Result result = new LocalShell("bash", directory).run(Run.script(script));

    assertThat(result.error()).isEmpty();
    assertThat(String.join(", ", result.output().lines().toList()))
        .as(situation)
        .isEqualTo(Objects.requireNonNullElse(expected, ""));
  }
}
