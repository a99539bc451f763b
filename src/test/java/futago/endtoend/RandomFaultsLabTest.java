package futago.endtoend;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The recommended cluster survives [RandomFaults]. `-Dfutago.randomFaults=N` sets their number.
@Tag("witness")
@ExtendWith(StopAtFirstFailure.class)
class RandomFaultsLabTest {
  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  @Test
  void noRowIsLostAndTheClusterRecovers() throws Exception {
    new RandomFaults(CLUSTER.cluster()).apply(Integer.getInteger("futago.randomFaults", 60));

    CLUSTER.application().assertHealthyAndComplete();
  }
}
