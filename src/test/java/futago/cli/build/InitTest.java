package futago.cli.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.spec.SpecReader;
import futago.spec.WitnessRepository;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InitTest {
  @TempDir private Path home;

  @ParameterizedTest
  @ValueSource(strings = {"debian-corosync", "ubuntu-corosync", "el-corosync"})
  void aThirdMachineGivesTheRecommendedSetup(String platform) throws Exception {
    var cli = new TestCli(home);

    cli.input = cli.run("init", "--platform", platform, "--witness", "１９２.168.137.9").out();

    assertThat(WitnessRepository.isUsedBy(SpecReader.parse(cli.input))).isTrue();
    assertThat(cli.run("plan", "-").out())
        .contains(
            "Install the witness", "Prepare the witness for the backups", "Send a test alert");
  }

  /// Scripts edit the plain template, and expect nothing in it that needs a third machine.
  @Test
  void thePlainTemplateHasOnlyTwoHosts() throws Exception {
    var result = new TestCli(home).run("init");

    assertThat(result.out()).doesNotContain("witness", "backup");
    assertThat(result.err()).isEmpty();
  }

  @Test
  void aHostNameIsRefused() throws Exception {
    var result = new TestCli(home).run("init", "--witness", "nas");

    assertThat(result.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(result.out()).isEmpty();
  }
}
