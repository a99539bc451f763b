package futago.cluster.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The reason that [Activity] gives for slowness.
class VerdictTest {
  @ParameterizedTest
  @CsvSource({
    "99, 10, RUNNING, 5, cpu",
    "99, 95, ON_DISK, 5, disk",
    "99, 95, IN_TRANSACTION, 5, other-work",
    "10, 10, RUNNING, 97, connections",
    "60, 60, RUNNING, 50, quiet"
  })
  void aBusyNodeIsBlamedOnStatementsOnlyIfOneRuns(
      int cpu, int disk, Session.State state, int connections, String reason) {
    var session =
        new Session(7, "app", "app", "", "", true, state, 900, List.of(), "SELECT 1", "", "");
    var activity =
        new Activity(
            "alice",
            new NodeLoad(2, cpu, 1L << 30, 40, Optional.of(disk)),
            new Activity.Connections(connections, 100, Activity.Statistics.LOADED),
            List.of(session));

    assertThat(activity.verdict().key()).isEqualTo("activity.verdict." + reason);
  }
}
