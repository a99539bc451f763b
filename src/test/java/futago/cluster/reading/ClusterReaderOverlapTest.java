package futago.cluster.reading;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Takeover;
import futago.remote.ScriptedNode;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClusterReaderOverlapTest {
  @Test
  void theStandbySimulatesAFailoverWhileTheActiveNodeIsStillAnswering() throws Exception {
    CapturedSituation healthy = CapturedSituation.read(CapturedSituation.HEALTHY);
    String active = healthy.status().groupOn().orElseThrow();
    var simulated = new CountDownLatch(1);
    List<String> askedOnStandby = new CopyOnWriteArrayList<>();
    var nodes =
        new ClusterNodes(
            CapturedSituation.spec(),
            node ->
                () ->
                    new ScriptedNode(node.name())
                        .whenAsked((run, _) -> {
                          if (node.name().equals(active)) {
                            assertThat(simulated.await(10, TimeUnit.SECONDS)).isTrue();
                          }
                          return ScriptedNode.answer(
                              run,
                              probe -> {
                                if (!node.name().equals(active)) {
                                  askedOnStandby.add(probe);
                                }
                                if (probe.equals("takeover")) {
                                  simulated.countDown();
                                }
                                return healthy.answer(node.name(), probe);
                              });
                        }));

    try (nodes) {
      ClusterStatus status =
          new ClusterReader(CapturedSituation.spec(), nodes, InstantSource.fixed(healthy.time()))
              .read();

      assertThat(status.evidence().takeover().filter(Takeover::isVerified)).isPresent();
    }
    assertThat(askedOnStandby)
        .containsOnlyOnce("takeover", "constraints")
        .doesNotContain("properties");
  }
}
