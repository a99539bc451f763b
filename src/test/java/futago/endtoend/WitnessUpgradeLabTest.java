package futago.endtoend;

import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A Debian 12 cluster of the last release, whose backups are on the witness, gets this version and
/// then Debian 13 on all three machines. It keeps every backup.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class WitnessUpgradeLabTest {
  private static final String[] SYSTEM = {"--os", "--confirm", "pgha"};

  @RegisterExtension private static final RecommendedCluster CLUSTER = RecommendedCluster.asBuilt();

  private static List<String> oldBackups;

  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final LabMachines machines = CLUSTER.machines();
  private final WitnessBackups backups = new WitnessBackups(machines);

  @Test
  @Order(1)
  void theOldBackupsAreProtectedInPlaceAndRestore() throws Exception {
    oldBackups = backups.knownTo(client.servingHost());
    String underTheOldRelease = client.query("app", "SELECT now()");
    backups.archiveWal(client.servingHost());
    String serverStart = client.serverStartTime();

    CLUSTER.succeeds("apply", "--yes");

    assertThat(client.serverStartTime()).isEqualTo(serverStart);
    assertOldBackupsAreKept();
    CLUSTER.asSuperuser("DROP TABLE film_actor CASCADE");
    LabCluster.log(
        CLUSTER.succeeds(
            "restore",
            "--table",
            "film_actor",
            "--to",
            underTheOldRelease,
            "--backup",
            oldBackups.getFirst()));
    application.assertComplete(client);
  }

  @Test
  @Order(2)
  void allThreeMachinesGetDebian13() throws Exception {
    application.awaitRedundancy();
    CLUSTER.upgradeSucceeds(SYSTEM);
    assertThat(CLUSTER.release(WITNESS)).isEqualTo("12");
    String serverStart = client.serverStartTime();

    CLUSTER.upgradeSucceeds(SYSTEM);

    assertThat(client.serverStartTime()).isEqualTo(serverStart);
    for (String machine : List.of("alice", "bob", WITNESS)) {
      assertThat(CLUSTER.release(machine)).isEqualTo("13");
    }
    application.assertHealthyAndComplete();
    assertThat(machines.run("alice", "corosync-quorumtool -s")).containsPattern("Total votes: +3");
    CLUSTER.succeeds("backup");
    assertOldBackupsAreKept();
  }

  /// A protected file has a second name, and takes no further space.
  private void assertOldBackupsAreKept() throws Exception {
    assertThat(oldBackups).isNotEmpty();
    assertThat(backups.knownTo(client.servingHost())).containsAll(oldBackups);
    for (String label : oldBackups) {
      String files =
          "find /srv/futago-backups/backup/pgha/" + label + " -type f -printf '%u %n\\n'";
      assertThat(machines.run(WITNESS, files).lines()).containsOnly("root 2");
    }
  }
}
