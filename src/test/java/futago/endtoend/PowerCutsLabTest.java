package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The active node of the recommended cluster loses power during an import, and with a full data
/// disk. Each method starts and ends with a healthy cluster.
@Tag("lifecycle")
@ExtendWith(StopAtFirstFailure.class)
class PowerCutsLabTest {
  private static final String MOUNT = "/mnt/pgsql-data";
  private static final String PSQL = "cd /; runuser -u postgres -- psql -XAtq -d postgres ";

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final LabMachines machines = CLUSTER.machines();

  private String active;

  @BeforeEach
  void findActiveNode() throws Exception {
    application.awaitRedundancy();
    active = client.servingHost();
  }

  /// An import stops only its source. The control machine fails too, so nothing reopens that.
  @Test
  void anImportIsNamedAndTheSameCommandFinishesIt() throws Exception {
    try (var source = new LabSourceServer(CLUSTER.cluster());
        ClientRun writer = source.startWriter()) {
      source.load(LabMachines.RESOURCES.resolve("gate.sql"));
      String[] options = {"--from", source.uri() + "/app", "--as", "moved", "--confirm", "pgha"};
      machines.run(active, "touch /run/gate");
      FutagoRun run = CLUSTER.start("import", options);
      machines.awaitOn(
          active,
          "loads rows",
          PSQL + "-c 'SELECT wait_event FROM pg_stat_activity' | grep PgSleep");
      assertThat(run.killAfter(Duration.ZERO)).as(run.output()).isTrue();

      application.assertFailoverAfterPowerCut(active);

      application.assertComplete(client);
      CLUSTER.restorePower(active);
      awaitStatus("was interrupted, and that source might still turn its clients away");
      application.awaitRedundancy();
      CLUSTER.succeeds("import", options);
      assertThat(client.query("moved", "SELECT n FROM client_rows").lines().map(Long::valueOf))
          .containsAll(writer.acknowledged());
    }
    assertThat(CLUSTER.succeeds("status")).doesNotContain("interrupted");
    CLUSTER.asSuperuser("DROP DATABASE moved");
    application.assertHealthyAndComplete();
  }

  @Test
  void aFullDiskLosesNoRowAndMakeRoomWorksOnTheSurvivor() throws Exception {
    machines.awaitOn(active, "has its reserve", "futago-storage state | grep 'reserve.held'");
    machines.run(active, PSQL + "-c 'CREATE TABLE ballast (n int)'");
    machines.run(
        active,
        "cd %s && fallocate -l $(($(stat -f -c '%%a * %%S' .) - 1048576)) filler".formatted(MOUNT));
    assertThat(
            machines.outputOf(
                active, PSQL + "-c 'INSERT INTO ballast SELECT generate_series(1, 5000000)'"))
        .contains("No space left on device");
    String survivor = CLUSTER.peerOf(active);

    CLUSTER.cutPower(active);

    machines.awaitOn(survivor, "has the data disk", "mountpoint -q " + MOUNT);
    awaitStatus("futago make-room");
    assertThat(CLUSTER.succeeds("make-room", "--yes")).contains("Released the reserve file");
    application.awaitWrites();
    application.assertComplete(client);
    machines.run(survivor, PSQL + "-c 'DROP TABLE ballast' && rm " + MOUNT + "/filler");
    CLUSTER.restorePower(active);
    application.assertHealthyAndComplete();
  }

  private static void awaitStatus(String text) throws Exception {
    await(
        "status says: " + text,
        RECOVERY_TIMEOUT,
        () -> CLUSTER.futago("status").output().contains(text));
  }
}
