package futago.operation.action;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Captures;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.Example;
import futago.cluster.reading.Situation;
import futago.engine.Guard;
import futago.operation.ClusterContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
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

  @ParameterizedTest
  @CsvSource({"serving, false", "busy-recovery, true"})
  void aClientFailureGetsOnlyTheSettlingTimeAfterTheRecovery(String server, boolean keepsWaiting)
      throws InterruptedException {
    var now = new AtomicReference<>(Example.NOW);
    var alice = new CapturedNode("alice", Captures.DEBIAN_12, "group-stopped-silently");
    var bob = new CapturedNode("bob", Captures.DEBIAN_12, "group-stopped-silently");
    try (ClusterNodes nodes = Example.nodes(() -> alice, () -> bob)) {
      var guard = new OutcomeGuard(new ClusterContext(Example.SPEC, nodes, now::get, 1), REPAIR);
      assertThat(guard.evaluate().orElseThrow().retryable()).isTrue();

      now.set(now.get().plusSeconds(120));
      String health = "state rejected %s ok\tserver %s\tuptime 9\tchecked 9\nnow 9";
      alice.shows(Captures.DEBIAN_12, "healthy").says("health", health.formatted(true, server));
      bob.shows(Captures.DEBIAN_12, "healthy").says("health", health.formatted(false, "-"));
      assertThat(guard.evaluate().orElseThrow().retryable()).isTrue();

      now.set(now.get().plus(OutcomeGuard.SETTLING));
      Guard.Obstacle last = guard.evaluate().orElseThrow();
      assertThat(last.what().key()).isEqualTo("cluster.failed.no-clients");
      assertThat(last.retryable()).isEqualTo(keepsWaiting);
    }
  }

  private static ClusterStatus status(String state, String... changes) {
    return new Situation(Captures.DEBIAN_12, state, List.of(changes)).status();
  }
}
