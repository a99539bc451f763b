package futago.operation.build;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.ClusterNodes;
import futago.engine.RunOptions;
import futago.operation.ClusterContext;
import futago.operation.ScriptedHosts;
import futago.stage.AppliedSpec;
import java.time.Clock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when the user must choose a database password for a cluster that is built but stopped.
class StoppedClusterPasswordTest {
  @ParameterizedTest
  @CsvSource({
    "ours: /dev/sdb1, ours: /dev/sdb1, false",
    "blank, ours: /dev/sdb1, false",
    "blank, blank, true",
    "holds ext4, blank, true"
  })
  void aPasswordIsNeededIfNeitherDiskHasTheData(String ofAlice, String ofBob, boolean isNeeded)
      throws Exception {
    ScriptedHosts hosts = ScriptedHosts.blank();
    String applied = AppliedSpec.recordOf(hosts.spec()).replaceAll("(?m)^(?=.)", "record ") + "end";
    hosts.alice.answers("applied-spec", 0, applied).answers("disk:/dev/sdb1", 0, ofAlice);
    hosts.bob.answers("applied-spec", 0, applied).answers("disk:/dev/sdb1", 0, ofBob);
    var nodes = new ClusterNodes(hosts.spec(), node -> () -> hosts.connect(node));

    Site site = Site.of(new ClusterContext(hosts.spec(), nodes, Clock.systemUTC(), 1));

    assertThat(PostgresPassword.isNeeded(site, RunOptions.defaults())).isEqualTo(isNeeded);
  }
}
