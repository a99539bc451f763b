package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.LabStatus;
import java.time.Duration;
import java.time.Instant;

/// Both nodes are off. The witness must say so, unless the owner has stopped them.
record SilentNodes(RecommendedCluster cluster) {
  private static final Duration DEADLINE = Duration.ofMinutes(3);
  private static final String SILENT = "has contacted the witness since";
  private static final String RESOLVED = "a node is responding to the witness again";

  void afterAPlannedStop() throws Exception {
    int earlier = cluster.alerts().size();
    cluster.succeeds("stop", "--yes", "--power-off");
    await(
        "both nodes have powered off",
        DEADLINE,
        () ->
            cluster.lab().status().nodes().stream()
                .filter(node -> cluster.nodes().contains(node.name()))
                .noneMatch(LabStatus.Node::on));

    Thread.sleep(DEADLINE);

    assertThat(hasAlert(earlier, SILENT)).isFalse();
    powerOn();
  }

  void afterAPowerCut() throws Exception {
    int earlier = cluster.alerts().size();
    Instant cut = Instant.now();
    for (String node : cluster.nodes()) {
      cluster.lab().powerOff(node);
    }

    await("the witness sends an alert", DEADLINE, () -> hasAlert(earlier, SILENT));

    log("measured: the witness's alert came after " + LabCluster.since(cut));
    powerOn();
    await("the witness resolves its alert", DEADLINE, () -> hasAlert(earlier, RESOLVED));
  }

  private boolean hasAlert(int earlier, String words) throws Exception {
    return cluster.alerts().stream().skip(earlier).anyMatch(alert -> alert.contains(words));
  }

  private void powerOn() throws Exception {
    for (String node : cluster.nodes()) {
      cluster.lab().powerOn(node);
    }
    cluster.application().awaitWrites();
    cluster.application().assertHealthyAndComplete();
  }
}
