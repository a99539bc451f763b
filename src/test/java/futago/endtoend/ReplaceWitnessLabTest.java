package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.BlankWitness;
import futago.practice.lab.SpareMachines;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Replaces the third machine of the recommended cluster as the manual says: together with the
/// standby, and then on its own.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class ReplaceWitnessLabTest {
  private static final String NEW_WITNESS = "dave";
  private static final String BACKUP_KEY =
      "runuser -u postgres -- ssh-keygen -yf /etc/futago-backup/identity";

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final LabMachines machines = CLUSTER.machines();
  private final WitnessBackups backups = new WitnessBackups(machines);

  @Test
  @Order(1)
  void togetherWithTheStandby() throws Exception {
    String active = client.servingHost();
    String standby = CLUSTER.peerOf(active);
    String oldKey = machines.run(active, BACKUP_KEY).split(" ", -1)[1];

    destroyWitnessAnd(standby, active);
    CLUSTER.succeeds("serve-old-data", "--on", active, "--yes");
    application.awaitWrites();
    application.assertComplete(client);
    String serverStart = client.serverStartTime();
    // The lab's mail and webhook servers run at the old address.
    BlankWitness.boot(CLUSTER.lab());
    CLUSTER.lab().addServices();
    SpareMachines.Addresses node = machines.addSpare("carol");
    CLUSTER.prepare("carol", CLUSTER.diskMiB(active));
    String witness = machines.addSpare(NEW_WITNESS).cluster();
    CLUSTER.putInPlaceOf(standby, "carol", node);
    moveWitnessTo(witness);
    Instant start = Instant.now();
    LabCluster.log(CLUSTER.succeeds("replace-node", "--confirm", standby));

    LabCluster.log("measured: both machines were replaced in " + LabCluster.since(start));
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
    assertThat(machines.run(NEW_WITNESS, "cat ~futago-backup/.ssh/authorized_keys"))
        .contains(machines.run("carol", BACKUP_KEY).split(" ", -1)[1])
        .doesNotContain(oldKey);
    assertProtectedBy(NEW_WITNESS, active);

    CLUSTER.cutPower(active);
    application.awaitWrites();
    assertThat(client.servingHost()).isEqualTo("carol");
    CLUSTER.restorePower(active);
    application.assertHealthyAndComplete();
  }

  /// The active node cannot claim the record, so it reboots and waits for its owner.
  private void destroyWitnessAnd(String standby, String active) throws Exception {
    String boot = machines.bootId(active).orElseThrow();
    CLUSTER.lab().powerOff(WITNESS);
    machines.destroy(standby);
    await(
        active + " has rebooted",
        RECOVERY_TIMEOUT,
        () -> machines.bootId(active).filter(id -> !id.equals(boot)).isPresent());
    await(
        "the status leads to the remaining copy",
        RECOVERY_TIMEOUT,
        () -> CLUSTER.futago("status").output().contains("serve-old-data"));
    LabCluster.log(CLUSTER.futago("status").output());
  }

  @Test
  @Order(2)
  void onItsOwn() throws Exception {
    String active = client.servingHost();
    String serverStart = client.serverStartTime();
    assertThat(CLUSTER.succeeds("replace-node")).contains("No machine needs to be replaced");
    machines.run(NEW_WITNESS, "systemd-run --on-active=1 systemctl poweroff -ff");
    await(
        "the status leads to the replacement",
        RECOVERY_TIMEOUT,
        () -> CLUSTER.futago("status").output().contains("futago replace-node"));

    moveWitnessTo(labWitness());
    Instant start = Instant.now();
    LabCluster.log(CLUSTER.succeeds("replace-node", "--yes"));

    LabCluster.log("measured: the witness was replaced in " + LabCluster.since(start));
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
    assertProtectedBy(WITNESS, active);
    assertThat(CLUSTER.succeeds("replace-node")).contains("No machine needs to be replaced");
  }

  private static String labWitness() {
    return CLUSTER.lab().settings().network().witness();
  }

  private static void moveWitnessTo(String address) {
    String old = CLUSTER.spec().at("/witness/address").asString();
    String repository = CLUSTER.spec().at("/backup/to").asString();
    CLUSTER.spec().withObject("/witness").put("address", address);
    CLUSTER.spec().withObject("/witness/ssh").put("host", address);
    CLUSTER.spec().withObject("/backup").put("to", repository.replace(old, address));
  }

  private void assertProtectedBy(String witness, String active) throws Exception {
    application.assertHealthyAndComplete();
    for (String node : CLUSTER.nodes()) {
      assertThat(machines.run(node, "corosync-quorumtool -s")).containsPattern("Total votes: +3");
      assertThat(machines.run(node, WitnessRecord.PROGRAM + " show"))
          .containsPattern("holders .*,");
    }
    List<String> made = backups.knownTo(active);
    assertThat(machines.run(witness, "ls -R /srv/futago-backups/kept")).contains(made);
    assertThat(made).isNotEmpty();
    // The replacement leaves the test restore on the new node to the timer.
    assertThat(CLUSTER.succeeds("apply", "--yes").lines().filter(line -> line.startsWith("[....]")))
        .allMatch(step -> step.endsWith("[backup.first-drill]"));
  }
}
