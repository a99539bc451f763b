package futago.operation.drill;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedCluster;
import futago.text.Message;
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
}
