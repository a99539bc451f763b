package futago.ui.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.CapturedCluster;
import futago.ui.HeldWindow;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class StatusPollerTest {
  private final CapturedCluster cluster = new CapturedCluster("healthy");
  private final HeldWindow window = new HeldWindow();
  private final List<ClusterStatus> told = new CopyOnWriteArrayList<>();

  private StatusPoller start() {
    var poller = new StatusPoller(cluster.watch(), 1, window, told::add);
    poller.start();
    return poller;
  }

  private boolean isBobThere() {
    return !told.isEmpty() && told.getLast().nodes().getLast().answered();
  }

  @ParameterizedTest
  @CsvSource({"100, 900, 900", "500, 500, 1500", "3000, 3000, 9000", "20000, 5000, 15000"})
  void leavesABusyNodeAlone(long tookMillis, long restMillis, long restDuringOperation) {
    assertThat(StatusPoller.pauseNanos(tookMillis * 1_000_000, 1_000_000_000, false))
        .isEqualTo(restMillis * 1_000_000);
    assertThat(StatusPoller.pauseNanos(tookMillis * 1_000_000, 1_000_000_000, true))
        .isEqualTo(restDuringOperation * 1_000_000);
  }

  @Test
  void tellsAgainAndAgainAlsoThroughANodesDeathAndReturn() {
    try (var _ = start()) {
      window.until(this::isBobThere);
      cluster.dies("bob");
      window.until(() -> !isBobThere());
      cluster.shows("healthy");
      window.until(this::isBobThere);
    }
  }

  @Test
  void howeverSlowTheWindowIsOneTaskWaitsForIt() throws Exception {
    try (var _ = start()) {
      Runnable first = window.take();
      // Long enough for at least two more polls.
      Thread.sleep(2500);
      assertThat(window.waiting()).isZero();

      first.run();

      assertThat(told).hasSize(1);
      window.take().run();
      assertThat(told.getLast().taken()).isAfterOrEqualTo(told.getFirst().taken());
    }
  }

  @Test
  void afterTheEndNothingIsTold() {
    StatusPoller poller = start();
    Runnable task = window.take();

    poller.close();
    task.run();

    assertThat(told).isEmpty();
  }
}
