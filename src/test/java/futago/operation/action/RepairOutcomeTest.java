package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.Captures;
import futago.cluster.reading.Situation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the verdict on a split-brain repair that began while no node ran the database.
class RepairOutcomeTest {
  private static final ActionVerdict REPAIR =
      new ActionVerdict(new ActionRequest.Repair("alice", false), Optional.empty());

  @ParameterizedTest
  @CsvSource({
    "healthy, , false",
    "wanted-stopped, , false",
    "moving-starting, cluster.failed.repaired-but-down, true",
    "group-stopped-silently, cluster.failed.repaired-but-down, true",
    "stop-failed-blocked, cluster.failed.repaired-but-down, false",
    "split-brain-detected, cluster.failed.not-repaired, false",
  })
  void theDatabaseMustStartUnlessItWasStopped(String state, String failure, boolean waits) {
    ClusterStatus after = status(state);

    assertThat(REPAIR.unmetPostcondition(after).map(why -> why.what().key()))
        .isEqualTo(Optional.ofNullable(failure));
    assertThat(REPAIR.isStartPending(after)).isEqualTo(waits);
  }

  @Test
  void noStartIsExpectedInMaintenanceMode() {
    ClusterStatus after =
        status(
            "group-stopped-silently",
            "both: maintenance-mode=\"false\" -> maintenance-mode=\"true\"");

    assertThat(REPAIR.unmetPostcondition(after)).isEmpty();
  }

  @Test
  void theWaitContinuesDuringAnElection() {
    ClusterStatus after =
        status(
            "group-stopped-silently",
            "both: <current_dc -> <former_dc",
            "both: online=\"true\" -> online=\"false\"");

    assertThat(after.currentView()).isEmpty();
    assertThat(REPAIR.unmetPostcondition(after)).isPresent();
    assertThat(REPAIR.isStartPending(after)).isTrue();
  }

  private static ClusterStatus status(String state, String... changes) {
    return new Situation(Captures.DEBIAN_12, state, List.of(changes)).status();
  }
}
