package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.operation.drill.Drill;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs the drills that need real nodes through the CLI. Each must have its announced outcome.
@Tag("faults")
class FaultDrillsLabTest {
  @RegisterExtension static final FaultLab LAB = new FaultLab();

  @ParameterizedTest
  @EnumSource(from = "HANG", to = "REBOOT")
  void hasTheExpectedOutcome(Drill drill) throws Exception {
    LabCluster cluster = LAB.cluster();
    new LabInspector(cluster).awaitHealthy(Duration.ofMinutes(5));

    LabCluster.Result result =
        cluster.futago(
            LabCluster.words("drill", LAB.spec(), drill.id(), "--yes", "--accept-risk", "--stay"));

    assertThat(result.status()).as(result.output()).isZero();
  }
}
