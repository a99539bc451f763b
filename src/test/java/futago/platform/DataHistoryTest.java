package futago.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests reading the time of the DRBD peer's disconnection from the kernel log.
class DataHistoryTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drbd pgsql: peer( Secondary -> Unknown ) conn( Connected -> NetworkFailure ) | true",
        "drbd pgsql bob: conn( Connected -> NetworkFailure ) peer( Secondary -> Unknown ) | true",
        "drbd pgsql bob: conn( Connected -> Disconnecting ) peer( Primary -> Unknown ) | true",
        "drbd pgsql2 bob: conn( Connected -> NetworkFailure ) peer( Secondary -> Unknown ) | false",
        "drbd pgsql bob: conn( Connecting -> Connected ) peer( Unknown -> Primary ) | false",
      })
  void theKernelsWords(String line, boolean told) throws Exception {
    Path dmesg =
        Files.writeString(
            directory.resolve("dmesg"), "#!/bin/sh\necho '[    7.25] " + line + "'\n");
    assertThat(dmesg.toFile().setExecutable(true)).isTrue();
    var builder = new ProcessBuilder("sh", "-c", DataHistory.disconnectTime("pgsql").script());
    builder.environment().put("PATH", directory + ":/usr/bin:/bin");
    Process process = builder.start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();

    String[] up = Files.readString(Path.of("/proc/uptime")).split("[. ]", -1);
    Instant expected = Instant.now().minusSeconds(Long.parseLong(up[0]) - 7);
    assertThat(DataHistory.time(said).isPresent()).isEqualTo(told);
    DataHistory.time(said)
        .ifPresent(time ->
            assertThat(Duration.between(time, expected).abs()).isLessThan(Duration.ofSeconds(5)));
  }
}
