package futago.operation.drill;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedCluster;
import futago.cluster.reading.Captures;
import futago.cluster.reading.ClusterNodes;
import futago.cluster.reading.Example;
import futago.cluster.reading.Situation;
import futago.text.Message;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the findings that are recorded during a drill.
class DrillObserverTest {
  @Test
  void aNodeThatIsOffIsSilentOnceAndNothingIsSaidOfPorts() throws Exception {
    var cluster = new CapturedCluster("healthy").dies("bob");
    var environment =
        DrillEnvironment.real(
            CapturedCluster.spec(), cluster.connections(), null, Optional.empty());
    try (var observer = new DrillObserver(environment, _ -> {})) {
      observer.poll();
      observer.poll();
      assertThat(observer.findings())
          .containsOnlyOnce(Message.of("drill.seen.silent", "bob"))
          .noneMatch(each -> each.key().startsWith("remote."));
    }
  }

  /// Another run's lock means that the constraint belongs to a switchover in progress.
  @Test
  void theDrillsOwnLockDoesNotHideALeftoverConstraint() throws Exception {
    var situation =
        new Situation(Captures.DEBIAN_12, "moved-constraints-left", List.of("both: locked = bob"));
    ClusterNodes nodes = Example.nodes(() -> situation.node("alice"), () -> situation.node("bob"));
    var environment = DrillEnvironment.real(Example.SPEC, nodes, null, Optional.empty());

    try (var observer = new DrillObserver(environment, _ -> {})) {
      assertThat(observer.poll().pacemaker().orElseThrow().leftBehind()).isNotEmpty();
    }
    assertThat(situation.status().pacemaker().orElseThrow().leftBehind()).isEmpty();
  }
}
