package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.operation.drill.Drill;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

/// Runs the drills that need real nodes through the CLI. Each must have its announced outcome.
@Tag("faults")
class FaultDrillsLabTest {
  @RegisterExtension static final FaultLab LAB = new FaultLab();

  @ParameterizedTest
  @EnumSource(from = "HANG", to = "REBOOT")
  void hasTheExpectedOutcome(Drill drill) throws Exception {
    LabCluster cluster = LAB.cluster();
    new LabInspector(cluster).awaitHealthy(Duration.ofMinutes(5));
    LabCluster.await("the status is healthy", Duration.ofMinutes(2), () -> isHealthy(cluster));

    LabCluster.Result result =
        cluster.futago(
            LabCluster.words(
                "drill", LAB.spec(), drill.id(), "--yes", "--confirm", drill.id(), "--stay"));

    assertThat(result.status()).as(result.output()).isZero();
  }

  /// A drill is refused until both nodes' client checks succeed. After a boot, that is later than
  /// Pacemaker reports the database as started.
  private static boolean isHealthy(LabCluster cluster) throws Exception {
    String output = cluster.futago(LabCluster.words("status", LAB.spec(), "--json")).output();
    int start = output.indexOf('{');
    return start >= 0
        && JsonMapper.shared().readTree(output.substring(start)).at("/health/whole").asBoolean();
  }
}
