package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The rule for writing alone, in both directions: a node that might be stale refuses, and a node
/// that cannot be stale goes on. [RecordLabTest] has more cases.
@Tag("witness")
@ExtendWith(StopAtFirstFailure.class)
class WritingAloneLabTest {
  /// The lab's clocks run on during a pause, so Corosync misses its peer as soon as it wakes. A
  /// hypervisor that stops the clock leaves it time to reach the witness first, and so does this.
  private static final String NOTICE_LATE = "corosync-cmapctl -s totem.consensus u32 12000";

  /// One for each client: a transaction that was replicated just before the pause.
  private static final int ROWS_IN_FLIGHT = 3;

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final Lab lab = CLUSTER.lab();
  private final LabMachines machines = CLUSTER.machines();
  private EveryAddressClients clients;
  private String active;
  private String standby;

  @BeforeEach
  void startClients() throws Exception {
    active = CLUSTER.client().servingHost();
    standby = CLUSTER.peerOf(active);
    clients = new EveryAddressClients(lab);
    clients.awaitWrites();
  }

  @AfterEach
  void stopClients() throws Exception {
    clients.close();
  }

  @Test
  void aPausedActiveNodeDoesNotResumeWithStaleData() throws Exception {
    assertThatAStaleNodeRefuses(active, standby);
  }

  @Test
  void aPausedStandbyDoesNotTakeOverWithStaleData() throws Exception {
    assertThatAStaleNodeRefuses(standby, active);
  }

  private void assertThatAStaleNodeRefuses(String stale, String current) throws Exception {
    String boot = machines.bootId(stale).orElseThrow();
    machines.run(stale, NOTICE_LATE);
    new VirtualMachine(lab, stale)
        .whilePaused(() -> {
          clients.awaitWrites();
          lab.powerOff(current);
          await(
              "the witness has dropped both nodes",
              RECOVERY_TIMEOUT,
              () -> !machines.run("witness", "corosync-qnetd-tool -l").contains("Node ID"));
        });
    Instant resumed = Instant.now();
    await(
        "the stale node has given up",
        RECOVERY_TIMEOUT,
        () -> {
          assertThat(clients.acknowledgedSince(resumed))
              .as("rows written to stale data")
              .hasSizeLessThanOrEqualTo(ROWS_IN_FLIGHT);
          return machines.bootId(stale).filter(id -> !id.equals(boot)).isPresent()
              || machines.tryRun(stale, "grep -q ds:Outdated/ /proc/drbd").isPresent();
        });
    log(CLUSTER.futago("status").output());
    machines.outputOf(stale, "corosync-cfgtool -R");
    lab.powerOn(current);
    assertRecovery();
  }

  @Test
  void aLoneSurvivorResumesAfterAPowerCut() throws Exception {
    lab.powerOff(active);
    clients.awaitWrites();
    lab.powerOff(standby);
    lab.powerOn(standby);
    clients.awaitWrites();
    lab.powerOn(active);
    assertRecovery();
  }

  @Test
  void twoNodesStartWithoutTheWitness() throws Exception {
    for (String machine : List.of("witness", active, standby)) {
      lab.powerOff(machine);
    }
    lab.powerOn(standby);
    lab.powerOn(active);
    clients.awaitWrites();
    lab.powerOn("witness");
    assertRecovery();
  }

  /// The standby has a new connection to the witness, as a stale node would, but it missed nothing.
  @Test
  void aRestartOfTheWitnessDoesNotPreventALaterFailover() throws Exception {
    machines.run("witness", "systemctl restart corosync-qnetd");
    CLUSTER.application().assertStatusAgrees(true);
    lab.powerOff(active);
    clients.awaitWrites();
    lab.powerOn(active);
    assertRecovery();
  }

  private void assertRecovery() throws Exception {
    CLUSTER.application().assertHealthyAndComplete();
    clients.assertNothingIsLost();
  }
}
