package futago.endtoend;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The recommended cluster survives [RandomFaults]. `-Dfutago.randomFaults=N` sets their number,
/// and `-Dfutago.firstFault=N` where in the sequence they begin.
@Tag("witness")
@ExtendWith(StopAtFirstFailure.class)
class RandomFaultsLabTest {
  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  @Test
  void noRowIsLostAndTheDatabaseServesWheneverItCan() throws Exception {
    // Alerts decide nothing, and their checks would take a third of the lab's CPU time.
    switchAlerts("disable");

    new RandomFaults(CLUSTER)
        .apply(
            Integer.getInteger("futago.firstFault", 1),
            Integer.getInteger("futago.randomFaults", 150));

    switchAlerts("enable");
    CLUSTER.application().assertHealthyAndComplete();
  }

  private static void switchAlerts(String verb) throws Exception {
    for (String node : CLUSTER.nodes()) {
      CLUSTER.machines().run(node, "systemctl %s --now futago-alert && sync".formatted(verb));
    }
  }
}
