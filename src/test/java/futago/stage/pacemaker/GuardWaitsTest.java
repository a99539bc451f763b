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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// When `futago-guard` corrects Corosync's quorum rules, and when it ends a wait of Pacemaker. The
/// real scripts run against stubs.
class GuardWaitsTest {
  @TempDir private Path directory;

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/guard/waits.csv", delimiter = '|')
  void decides(String situation, String scenario, String expected) throws IOException {
    var guard = new GuardFiles(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
    Path files = Files.createDirectory(directory.resolve("node"));
    String parts =
        Stream.of("pacemaker", "transition", "quorum")
            .map(guard::script)
            .collect(Collectors.joining())
            .replace("/etc/corosync/", "./");
    String stubs = Files.readString(Path.of("src/test/resources/guard/waits-stubs.sh"));

    LocalShell.Result result =
        new LocalShell("bash", directory)
            .run(
                Run.script(
                    "set +o posix; cd \"$1\"\n" + parts + stubs + scenario, files.toString()));

    assertThat(result.error()).isEmpty();
    assertThat(String.join(", ", result.output().lines().toList()))
        .as(situation)
        .isEqualTo(Objects.requireNonNullElse(expected, ""));
  }
}
