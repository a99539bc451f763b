package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.reading.CapturedCluster;
import org.junit.jupiter.api.Test;

class ServiceStateTest {
  @Test
  void twoDisconnectedPrimariesAreASplitBrain() {
    assertThat(ServiceState.of(CapturedCluster.status("split-brain-both-primary")))
        .isEqualTo(ServiceState.SPLIT);
  }

  @Test
  void answersFromBeforeAndAfterASwitchoverAreNone() {
    ClusterStatus status =
        new CapturedCluster("healthy").hasDrbdOf("bob", "healthy", "alice").status();

    assertThat(status.nodes()).allMatch(NodeReport::isPrimary);
    assertThat(ServiceState.of(status)).isEqualTo(ServiceState.UP);
  }
}
