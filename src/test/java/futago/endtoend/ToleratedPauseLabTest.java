package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// With a tolerated pause of 10 s, a pause of 7 s is harmless, and a power cut still causes a
/// failover.
@Tag("witness")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class ToleratedPauseLabTest {
  private static final Duration PAUSE = Duration.ofSeconds(7);

  /// Longer than the alerts need to report an outage, a lost node or a lost vote.
  private static final Duration ALERT_DELAY = Duration.ofSeconds(75);

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final RunningApplication application = CLUSTER.application();

  @Test
  @Order(1)
  void theSettingIsAppliedWithoutDowntime() throws Exception {
    String serverStart = CLUSTER.client().serverStartTime();

    CLUSTER.spec().withObject("/failover").put("toleratedPauseSeconds", 10);
    CLUSTER.succeeds("apply", "--yes");

    application.assertHealthyAndComplete();
    assertThat(CLUSTER.client().serverStartTime()).isEqualTo(serverStart);
  }

  @Test
  @Order(2)
  void aShorterPauseOfAnyMachineGoesUnnoticed() throws Exception {
    String serverStart = CLUSTER.client().serverStartTime();
    List<String> alerts = CLUSTER.alerts();
    Instant start = Instant.now();

    for (String machine : List.of("alice", "bob", "witness", "bob", "alice", "witness")) {
      Instant paused = Instant.now();
      new VirtualMachine(CLUSTER.lab(), machine).whilePaused(() -> Thread.sleep(PAUSE));
      application.longestPauseSince(paused);
      application.assertStatusAgrees(true);
    }
    Thread.sleep(ALERT_DELAY);

    assertThat(CLUSTER.client().serverStartTime()).isEqualTo(serverStart);
    assertThat(CLUSTER.alerts()).isEqualTo(alerts);
    for (String node : CLUSTER.nodes()) {
      assertThat(
              CLUSTER.machines().run(node, "journalctl --since @" + start.getEpochSecond()).lines())
          .isNotEmpty()
          .noneMatch(line -> line.matches(".*(Members left|fence-peer|Linux version).*"));
    }
  }

  @Test
  @Order(3)
  void aPulledPlugCausesAFailover() throws Exception {
    Instant start = Instant.now();

    LabCluster.Result drill = CLUSTER.drill("pull-the-plug");

    assertThat(drill.status()).as(drill.output()).isZero();
    assertThat(application.longestPauseSince(start)).isGreaterThan(PAUSE);
    application.assertHealthyAndComplete();
  }
}
