package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The watchdog of a new cluster with fence devices and a witness. It needs Debian 13.
@Tag("witness")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class WatchdogLabTest {
  @RegisterExtension
  private static final RecommendedCluster CLUSTER = RecommendedCluster.withFenceDevices();

  private final RunningApplication application = CLUSTER.application();
  private final LabMachines machines = CLUSTER.machines();
  private String active;
  private String standby;
  private List<String> boots;

  @BeforeEach
  void noteTheRoles() throws Exception {
    active = CLUSTER.client().servingHost();
    standby = CLUSTER.peerOf(active);
    boots = boots();
  }

  private List<String> boots() throws Exception {
    return List.of(machines.bootId(active).orElseThrow(), machines.bootId(standby).orElseThrow());
  }

  @Test
  @Order(1)
  void aPulledPlugCausesAFailoverAndNoFencingIsClaimed() throws Exception {
    assertThat(CLUSTER.drill("pull-the-plug").status()).isZero();

    application.assertHealthyAndComplete();
    String fenced = standby + " fenced " + active;
    assertThat(CLUSTER.futago("status").output()).doesNotContain(fenced);
    assertThat(CLUSTER.futago("history").output())
        .contains("moved to " + standby)
        .doesNotContain(fenced);
    assertThat(CLUSTER.alerts()).noneMatch(alert -> alert.contains(fenced));
  }

  /// The standby is back in Corosync before its fence device has acted.
  @Test
  @Order(2)
  void aRealFencingIsReportedAndSparesTheActiveNode() throws Exception {
    String serverStart = CLUSTER.client().serverStartTime();
    String fenced = active + " fenced " + standby;

    new VirtualMachine(CLUSTER.lab(), standby)
        .whilePaused(() -> Thread.sleep(Duration.ofSeconds(5)));

    // The alert can take an hour, because the drill has just caused several.
    await(
        "the history names the fencing",
        RECOVERY_TIMEOUT,
        () -> CLUSTER.futago("history").output().contains(fenced));
    application.assertHealthyAndComplete();
    assertThat(CLUSTER.futago("status").output()).contains(fenced);
    assertThat(CLUSTER.client().serverStartTime()).isEqualTo(serverStart);
  }

  @Test
  @Order(3)
  void aLoneSurvivorThatItsWatchdogResetsResumesWithTheWitness() throws Exception {
    machines.destroy(standby);
    application.awaitWrites();

    new VirtualMachine(CLUSTER.lab(), "witness")
        .whilePaused(() ->
            await(
                "the watchdog has reset the survivor",
                RECOVERY_TIMEOUT,
                () -> machines.bootId(active).filter(id -> !boots.contains(id)).isPresent()));

    application.awaitWrites();
    CLUSTER.lab().powerOn(standby);
    application.assertHealthyAndComplete();
  }

  /// SBD is stopped, and is then started beside the running cluster, as when an owner first asks
  /// for it.
  @Test
  @Order(4)
  void itsTimeoutChangesWithoutDowntime() throws Exception {
    String serverStart = CLUSTER.client().serverStartTime();

    CLUSTER.spec().withObject("/failover").put("toleratedPauseSeconds", 20);
    CLUSTER.succeeds("apply", "--yes");

    application.assertHealthyAndComplete();
    assertThat(
            machines.run(
                standby,
                "systemctl is-active sbd && crm_attribute -Gq -n stonith-watchdog-timeout"))
        .endsWith("60s");
    assertThat(CLUSTER.client().serverStartTime()).isEqualTo(serverStart);
    assertThat(boots()).isEqualTo(boots);
  }

  @Test
  @Order(5)
  void aPlannedStopResetsNoNode() throws Exception {
    CLUSTER.succeeds("stop", "--yes");
    CLUSTER.succeeds("start", "--yes");

    application.assertHealthyAndComplete();
    assertThat(boots()).isEqualTo(boots);
  }

  @Test
  @Order(6)
  void anUpdateOfTheClusterSoftwareKeepsTheWatchdog() throws Exception {
    LabMachines.inParallel(
        CLUSTER.nodes(),
        node -> machines.runScript(node, "offer-updates.sh", "1", "true", "corosync", "sbd"));
    CLUSTER.succeeds("backup");

    CLUSTER.succeeds("update", "--yes");

    application.assertHealthyAndComplete();
    for (String node : CLUSTER.nodes()) {
      assertThat(machines.run(node, "systemctl is-active sbd && dpkg-query -W sbd"))
          .endsWith("+lab1");
    }
  }

  @Test
  @Order(7)
  void aRemovalResetsNoNode() throws Exception {
    CLUSTER.succeeds("remove", "--yes");

    for (String node : CLUSTER.nodes()) {
      assertThat(
              machines.outputOf(node, "systemctl is-active sbd; systemctl is-enabled sbd").lines())
          .containsExactly("inactive", "disabled");
      // The kernel keeps the module while its watchdog is armed.
      machines.run(node, "rmmod softdog");
    }
    assertThat(boots()).isEqualTo(boots);
  }
}
