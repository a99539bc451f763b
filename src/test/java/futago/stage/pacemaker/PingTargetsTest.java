package futago.stage.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PingTargetsTest {
  @ParameterizedTest
  @CsvSource({
    "interface eth0;answers 10.0.0.1, stage.ping.all-answer",
    "interface eth0;silent 10.0.0.1;answers nas, stage.ping.some-answer",
    "interface eth0;silent 10.0.0.1;silent nas, stage.ping.all-silent",
    "interface eth0, stage.ping.no-targets",
    "interface ;silent nas, stage.ping.untested",
    "'', stage.ping.untested"
  })
  void onlyAnAnswerCountsAsWorking(String lines, String key) {
    assertThat(PingTargets.report("alice", lines.replace(';', '\n')).key()).isEqualTo(key);
  }
}
