package futago.platform;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UntestedPlatformTest {
  @ParameterizedTest
  @CsvSource({"debian, 12, false", "debian, 13, false", "ubuntu, 24.04, true"})
  void checkWarnsAboutAPlatformThatHasOnlyBeenSimulated(
      String id, String version, boolean warns, @TempDir Path home) throws IOException {
    var cli = new TestCli(home);
    cli.hosts
        .values()
        .forEach(host -> host.answers("os-release", 0, "ID=" + id + "\nVERSION_ID=" + version));

    String output = cli.run("check", cli.example("--platform", id + "-corosync")).out();

    assertThat(output).contains(version);
    assertThat(output.contains("never run on real nodes")).isEqualTo(warns);
  }
}
