package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A second fault after a controller's restart must not wait for Pacemaker's timeout of six
/// minutes.
@Tag("witness")
@ExtendWith(StopAtFirstFailure.class)
class LostCancellationLabTest {
  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  @Test
  void postgresqlIsRestartedAfterALostCancellation() throws Exception {
    LabMachines machines = CLUSTER.machines();
    String active = CLUSTER.client().servingHost();
    String standby = CLUSTER.peerOf(active);
    machines.run(active, "pkill -KILL -f '[/]pacemaker-controld'");
    CLUSTER.application().assertStatusAgrees(true);
    machines.run(standby, "crm_resource --wait");
    Instant start = Instant.now();

    machines.runScript(standby, "lose-cancellation.sh", standby, active);
    machines.outputOf(active, "pkill -KILL -x postgres");

    assertThat(CLUSTER.application().longestPauseSince(start)).isLessThan(Duration.ofMinutes(3));
    String guardLog = "journalctl --identifier futago-guard --since @" + start.getEpochSecond();
    assertThat(machines.run(active, guardLog) + machines.run(standby, guardLog))
        .contains("confirming the cancellation");
    CLUSTER.application().assertHealthyAndComplete();
  }
}
