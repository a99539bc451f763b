package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import futago.stage.alert.AlertExample;
import futago.ui.settings.ConnectModel;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverMapperTest {
  private static final FailoverSpec EXPECTED =
      new FailoverSpec(
          List.of("192.168.137.1", "192.168.137.5"),
          Optional.of(5),
          Optional.of(8),
          Optional.of(6),
          Optional.of(10),
          Optional.of(false));

  private static ClusterSpec withTargets(String targets) throws Exception {
    return AlertExample.spec(
        "\"failover\": {\"pingTargets\": "
            + targets
            + ", \"recoverySeconds\": 5, \"fencingDelaySeconds\": 8, \"witnessHeartbeatSeconds\":"
            + " 6, \"toleratedPauseSeconds\": 10, \"watchdog\": false}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[\"192.168.137.1\", \"192.168.137.5\"]",
        "\"192.168.137.1, 192.168.137.5, 192.168.137.1\"",
        "[\"１９２．１６８．１３７．１\", \"192.168.137.5\"]"
      })
  void isReadAsPeopleTypeItAndWrittenBack(String targets) throws Exception {
    ClusterSpec spec = withTargets(targets);

    assertThat(spec.failover()).isEqualTo(EXPECTED);
    assertThat(SpecReader.parse(SpecWriter.write(spec)).failover()).isEqualTo(EXPECTED);
  }

  @Test
  void survivesTheFormWhichHasNoFieldsForIt() throws Exception {
    var form = new ConnectModel();

    form.load(withTargets("[\"192.168.137.1\", \"192.168.137.5\"]"));

    assertThat(form.spec().get().orElseThrow().failover()).isEqualTo(EXPECTED);
  }

  @Test
  void reportsAllProblemsTogether() {
    String section =
        """
        "failover": {"pingTargets": ["192.168.137.201", "1.1.1.1'; reboot"], "recoverySeconds": 0,
                     "fencingDelaySeconds": 61}\
        """;

    InvalidSpecException refused =
        catchThrowableOfType(InvalidSpecException.class, () -> AlertExample.spec(section));

    assertThat(refused.problems())
        .map(Problem::path)
        .containsExactlyInAnyOrder(
            "failover.pingTargets",
            "failover.pingTargets[1]",
            "failover.recoverySeconds",
            "failover.fencingDelaySeconds");
  }

  @Test
  void onlyAWitnessMakesTheFencingDelayUnnecessary() {
    assertThat(FailoverSpec.DEFAULT.effectiveFencingDelay(false)).isEqualTo(15);
    assertThat(FailoverSpec.DEFAULT.effectiveFencingDelay(true)).isZero();
    assertThat(EXPECTED.effectiveFencingDelay(true)).isEqualTo(8);
  }
}
