package futago.cli.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import futago.spec.BackupRepository;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import futago.spec.WitnessRepository;
import java.nio.file.Path;
import java.util.Map;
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

  @Test
  void thePlainTemplateIsTheRecommendedSetupForDebian13() throws Exception {
    var result = new TestCli(home).run("init");

    ClusterSpec spec = SpecReader.parse(result.out());
    assertThat(spec.postgresql().version()).isEqualTo("17");
    assertThat(spec.postgresql().access().policy())
        .isEqualTo(Map.of("superuser", "local", "otherSuperusers", "local", "tls", "required"));
    assertThat(WitnessRepository.isUsedBy(spec)).isTrue();
    assertThat(spec.backup().orElseThrow().repository().kind())
        .isEqualTo(BackupRepository.Kind.SFTP);
    assertThat(spec.alerts().channels()).hasSize(1);
    assertThat(result.err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"superuser\": \"network\"", "\"encoding\": \"UTF8\""})
  void otherSuperusersCannotBeLocalWithoutPostgres(String replacement) {
    var cli = new TestCli(home);
    cli.input = cli.run("init").out().replaceFirst("\"superuser\" ?: \"local\"", replacement);

    var result = cli.run("plan", "-");

    assertThat(result.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(result.err()).contains("postgresql.otherSuperusers", "set both fields");
  }

  @Test
  void aHostNameIsRefused() throws Exception {
    var result = new TestCli(home).run("init", "--witness", "nas");

    assertThat(result.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(result.out()).isEmpty();
  }
}
