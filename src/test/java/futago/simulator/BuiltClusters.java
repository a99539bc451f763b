package futago.simulator;

import futago.cluster.model.ClusterStatus;
import futago.operation.action.ActionRequest;
import futago.spec.PlatformName;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Builds one cluster per platform and shares it among the tests of a class. Each test must leave
/// the cluster healthy. After a failed test, all clusters are discarded.
final class BuiltClusters implements AfterTestExecutionCallback, AfterAllCallback {
  private final Map<PlatformName, SimulatedCluster> clusters = new EnumMap<>(PlatformName.class);

  /// Returns a healthy cluster with the database on alice and without the table `kept`.
  SimulatedCluster whole(PlatformName platform) throws Exception {
    SimulatedCluster cluster = clusters.get(platform);
    if (cluster == null) {
      cluster = new SimulatedCluster(platform);
      clusters.put(platform, cluster);
      cluster.apply();
    }
    ClusterStatus status =
        cluster.until(
            "nothing is missing", now -> now.hasFullRedundancy() && now.groupOn().isPresent());
    if (!status.groupOn().equals(Optional.of("alice"))) {
      cluster.act(new ActionRequest.Switchover(Optional.of("alice")));
    }
    cluster.awaitHealthyOn("alice");
    cluster.sql("alice", "DROP TABLE IF EXISTS kept");
    return cluster;
  }

  @Override
  public void afterTestExecution(ExtensionContext test) {
    if (test.getExecutionException().isPresent()) {
      close();
    }
  }

  @Override
  public void afterAll(ExtensionContext tests) {
    close();
  }

  private void close() {
    clusters.values().forEach(SimulatedCluster::close);
    clusters.clear();
  }
}
