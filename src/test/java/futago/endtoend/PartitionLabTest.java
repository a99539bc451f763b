package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static futago.endtoend.LabProtection.FENCING;
import static futago.endtoend.LabProtection.NETWORK;
import static futago.endtoend.LabProtection.WITNESS;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Ten network partitions for each kind of protection, five with each node as the active one.
/// `-Dfutago.partitions=N` sets another number.
@Tag("partitions")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class PartitionLabTest {
  private static final int PARTITIONS = Integer.getInteger("futago.partitions", 10);

  @RegisterExtension
  private static final RecommendedCluster CLUSTER = RecommendedCluster.withFenceDevices();

  @Test
  @Order(1)
  void withFencingAndAWitness() throws Exception {
    assertThatEveryPartitionIsSurvived(List.of(NETWORK, FENCING, WITNESS));
  }

  @Test
  @Order(2)
  void withFencing() throws Exception {
    assertThatEveryPartitionIsSurvived(List.of(NETWORK, FENCING));
  }

  @Test
  @Order(3)
  void withAWitness() throws Exception {
    assertThatEveryPartitionIsSurvived(List.of(NETWORK, WITNESS));
  }

  @Test
  @Order(4)
  void withAReplicationNetwork() throws Exception {
    assertThatEveryPartitionIsSurvived(List.of(NETWORK));
  }

  private static void assertThatEveryPartitionIsSurvived(List<LabProtection> protections)
      throws Exception {
    CLUSTER.protect(protections);
    CLUSTER.succeeds("apply", "--yes");
    CLUSTER.application().awaitRedundancy();
    var pauses = new ArrayList<Double>();
    for (int partition = 0; partition < PARTITIONS; partition++) {
      if (partition == PARTITIONS / 2) {
        CLUSTER.succeeds("switchover", "--yes");
        CLUSTER.application().awaitWrites();
        CLUSTER.application().awaitRedundancy();
      }
      pauses.add(new NetworkPartition(CLUSTER, protections).run().toMillis() / 1000.0);
    }
    CLUSTER.application().assertStatusAgrees(true);
    log(
        "measured: %s, write pauses in seconds: %s"
            .formatted(protections, pauses.stream().sorted().toList()));
  }
}
