package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How `futago-health` classifies an error from the server, with a stub `pg_isready`.
@Timeout(60)
class ClientFailureTest {
  private static final String SCRIPT =
      """
      PSQL=$1/psql ROLE=futago_health
      . installer-resources/health/client.sh
      set_result() { echo "$1"; }
      complaint='connection failed: FATAL:  remaining connection slots are reserved'
      report_failure 0
      """;

  @TempDir private Path directory;

  /// The last stub is a slow server: `pg_isready` gives up on it only if it has a timeout.
  @ParameterizedTest
  @CsvSource({
    "exit 0, rejected",
    "exit 1, no-answer",
    "exit 2, no-answer",
    "[ $3 != 0 ] || exec sleep 30; exit 2, rejected"
  })
  void onlyAServerThatIsNotReadyIsDown(String stub, String expected) throws Exception {
    Path program = Files.writeString(directory.resolve("pg_isready"), "#!/bin/sh\n" + stub);
    assertThat(program.toFile().setExecutable(true)).isTrue();

    Process check =
        new ProcessBuilder("bash", "-c", SCRIPT, "check", directory.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .isEqualTo(expected + "\n");
  }
}
