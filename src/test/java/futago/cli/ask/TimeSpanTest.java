package futago.cli.ask;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cli.TestCli;
import futago.cli.context.ExitStatus;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeSpanTest {
  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource({
    "100ms, PT0.1S",
    "60s, PT1M",
    "1h, PT1H",
    "1H, PT1H",
    "１ｈ, PT1H",
    "1h30m, PT1H30M",
    "1.5h, PT1H30M",
    "05min, PT5M",
    "' 1 hour 10 seconds ', PT1H10S",
    "2d, PT48H"
  })
  void readsDurationsAsPeopleTypeThem(String typed, Duration expected) {
    assertThat(new TimeSpan().convert(typed)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0s", "0m", "０"})
  void aWaitCanBeZero(String typed) {
    assertThat(new TimeSpan.OrNone().convert(typed)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "switchover, --wait, 30",
    "switchover, --wait, ''",
    "switchover, --wait, 1h30",
    "switchover, --wait, 1month",
    "switchover, --wait, -5m",
    "switchover, --wait, 99999999999999999999h",
    "probe, --for, 0s",
    "drill, --timeout, soon"
  })
  void namesTheOptionAndTheValidForms(String command, String option, String value) {
    TestCli.Result result = new TestCli(home).run(command, "cluster.json", option + "=" + value);

    assertThat(result.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(result.err()).contains(option + ": \"" + value + "\" is not a valid", "1h30m");
  }
}
