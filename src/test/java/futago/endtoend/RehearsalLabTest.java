package futago.endtoend;

import static futago.endtoend.WitnessRecord.WITNESS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Rehearses disaster recovery with the file of the recommended cluster, which must not notice.
@Tag("lifecycle")
class RehearsalLabTest {
  private static final String SPARE_ADDRESS = "192.168.137.202";

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final LabMachines machines = CLUSTER.machines();

  @Test
  void spareHostsGetTheDataAndNothingOfProduction() throws Exception {
    Path derived = CLUSTER.lab().files().directory().resolve("pgha-rehearsal.json");
    Files.deleteIfExists(derived);
    String first = "root@" + machines.addSpare("carol").cluster();
    String second = "root@" + machines.addSpare("dave").cluster();
    ApplicationClient production = CLUSTER.client();
    String serverStart = production.serverStartTime();
    Set<Long> archived = production.writtenRows();
    new WitnessBackups(machines).archiveWal(production.servingHost());

    assertThat(rehearse(first, second, production.address()).output())
        .contains("production cluster");
    LabCluster.Result result = rehearse(first, second, SPARE_ADDRESS);

    LabCluster.log(result.output());
    assertThat(result.status()).isZero();
    var copy = new ApplicationClient(CLUSTER.lab()::insideCommand, SPARE_ADDRESS);
    assertThat(copy.rowHashes()).isEqualTo(production.rowHashes());
    assertThat(copy.writtenRows()).containsAll(archived);
    assertThat(Files.readString(derived)).doesNotContain(production.address(), "witness", "alerts");
    assertThat(machines.run(WITNESS, "corosync-qnetd-tool -l"))
        .doesNotContain(List.of(first.substring(5), second.substring(5)));
    assertThat(rehearse(first, second, SPARE_ADDRESS).status()).as("a second time").isZero();
    assertThat(machines.run("carol", "futago-backup pgbackrest repo-ls")).contains("backup");
    assertThat(
            machines.outputOf(
                "carol", "echo x | futago-backup pgbackrest repo-put trial; echo status $?"))
        .doesNotContain("status 0");
    assertThat(production.serverStartTime()).isEqualTo(serverStart);
    CLUSTER.application().assertHealthyAndComplete();
  }

  private static LabCluster.Result rehearse(String first, String second, String address)
      throws Exception {
    return CLUSTER.futago(
        "restore",
        "--everything",
        "--rehearse",
        "--node",
        first,
        "--node",
        second,
        "--virtual-ip",
        address,
        "--confirm",
        "pgha");
  }
}
