package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.NodeReport;
import futago.cluster.reading.CapturedCluster;
import futago.text.Texts;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class ServiceStateTest {
  @Test
  void twoDisconnectedPrimariesAreASplitBrain() {
    assertThat(ServiceState.of(CapturedCluster.status("split-brain-both-primary")))
        .isEqualTo(ServiceState.SPLIT);
  }

  @Test
  void aStandbyThatIsCutOffCanCauseOneButABootingOneCannot() {
    var cut = new CapturedCluster("replication-cut").losesItsDc().hasViewOf("alice", "offline-bob");

    assertThat(headlineOf(cut)).contains("can become a split brain");
    assertThat(headlineOf(new CapturedCluster("starting-bob"))).doesNotContain("split brain");
  }

  private static String headlineOf(CapturedCluster cluster) {
    return Texts.in(Locale.ENGLISH)
        .format(ClusterHealth.of(cluster.status()).headline().summary().what());
  }

  @Test
  void answersFromBeforeAndAfterASwitchoverAreNone() {
    ClusterStatus status =
        new CapturedCluster("healthy").hasDrbdOf("bob", "healthy", "alice").status();

    assertThat(status.nodes()).allMatch(NodeReport::isPrimary);
    assertThat(ServiceState.of(status)).isEqualTo(ServiceState.UP);
  }
}
