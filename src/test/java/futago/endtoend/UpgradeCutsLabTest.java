package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Cuts the active node's power wherever an upgrade of the recommended cluster has stopped the
/// database. Debian 13 has no later version, so PostgreSQL 18 comes from conda-forge.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class UpgradeCutsLabTest {
  /// Enough for a second copy of the data.
  private static final int DISK_MIB = 1000;

  private static final String[] UPGRADE = {"--postgresql", "18", "--confirm", "pgha"};

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final LabMachines machines = CLUSTER.machines();

  private String active;

  @BeforeAll
  static void installVersion18(@TempDir Path directory) throws Exception {
    Path archive = directory.resolve("18.tar");
    String programs = Path.of(OldPostgresql.programs("18")).getParent().toString();
    assertThat(new ProcessBuilder("tar", "-cPf", archive.toString(), programs).start().waitFor())
        .isZero();
    LabMachines machines = CLUSTER.machines();
    LabMachines.inParallel(
        CLUSTER.nodes(),
        node -> {
          machines.run(node, "tar -xPf -", archive);
          machines.runScript(node, "fixed-library-path.sh");
          machines.run(
              node, Shell.quote(List.of("bash", "-c", TwoHosts.script("second-version.sh"))));
          String pause = TwoHosts.script("pause-upgrade.sh");
          machines.run(node, Shell.quote(List.of("bash", "-c", pause, "pause", "18")) + " && sync");
          CLUSTER.extendDisk(node, DISK_MIB);
        });
    CLUSTER.succeeds("grow", "--yes");
    forgetColumnVersions();
  }

  /// Debian's 17.12 gives each column the option `pg_attver`, which conda-forge's 18.6 rejects.
  private static void forgetColumnVersions() throws Exception {
    CLUSTER
        .machines()
        .run(
            CLUSTER.client().servingHost(),
            """
            cd /; for database in app crm postgres; do
              runuser -u postgres -- /usr/lib/postgresql/17/bin/psql -Xq -d $database \
                -c 'UPDATE pg_attribute SET attoptions = NULL WHERE attrelid >= 16384' || exit
            done
            """);
  }

  @BeforeEach
  void findActiveNode() throws Exception {
    application.awaitRedundancy();
    active = client.servingHost();
  }

  @ParameterizedTest
  @ValueSource(strings = {"pg_upgrade", "mv"})
  @Order(1)
  void beforeTheSwitchTheOldVersionServes(String command) throws Exception {
    cutPowerAt(command);

    assertServes("17", "An upgrade to PostgreSQL 18 was interrupted before the switch");
  }

  @Test
  @Order(2)
  void afterTheSwitchTheNewVersionServes() throws Exception {
    assertThat(cutPowerAt("pg_ctl")).doesNotContain("[upgrading.rehearse]");

    assertServes("18", "PostgreSQL 18 was interrupted after the switch");
  }

  @Test
  @Order(3)
  void theSurvivorFinishesTheSwitchover() throws Exception {
    cutPowerWhen("! pgrep -x postgres && cibadmin --query | grep -q cli-ban");

    machines.awaitOn(
        CLUSTER.peerOf(active), "has lifted the ban", "! cibadmin --query | grep -q cli-ban");
    assertServes("18", "PostgreSQL 18 was interrupted after the switch");
  }

  @Test
  @Order(4)
  void theSameCommandFinishesWithoutAnotherBackup() throws Exception {
    assertThat(CLUSTER.upgradeSucceeds(UPGRADE)).doesNotContain("[backup.drill]");

    application.assertHealthyAndComplete();
    assertThat(CLUSTER.succeeds("status")).doesNotContain("interrupted");
    assertThat(machines.run("witness", "journalctl -u 'futago-vault*'"))
        .doesNotContain("Protected files");
  }

  /// The rehearsal runs the same commands, but not while the database is stopped.
  private String cutPowerAt(String command) throws Exception {
    machines.run(
        active,
        "setsid -f sh -c 'until [ -e /run/futago-pgsql/hold ]; do sleep 0.2; done; touch /run/pause-%s' >/dev/null 2>&1"
            .formatted(command));
    return cutPowerWhen("rm /tmp/paused && sync -f /mnt/pgsql-data");
  }

  /// Returns the output of the upgrade.
  private String cutPowerWhen(String condition) throws Exception {
    String isReached =
        "until %s; do ((SECONDS < 15)) || exit; sleep 0.5; done".formatted(condition);
    try (var background = Executors.newSingleThreadExecutor()) {
      Future<LabCluster.Result> upgrade = background.submit(() -> CLUSTER.upgrade(UPGRADE));
      await(
          "the upgrade has stopped the database",
          Duration.ofMinutes(50),
          () -> upgrade.isDone() || machines.tryRun(active, isReached).isPresent());
      assertThat(upgrade.isDone()).as(() -> upgrade.resultNow().output()).isFalse();
      application.assertFailoverAfterPowerCut(active);
      LabCluster.log(upgrade.get().output());
      assertThat(upgrade.get().status()).isNotZero();
      return upgrade.get().output();
    }
  }

  private void assertServes(String version, String interruption) throws Exception {
    assertThat(client.query("app", "SHOW server_version")).startsWith(version + ".");
    application.assertComplete(client);
    assertThat(CLUSTER.futago("status").output()).contains(interruption);
    CLUSTER.restorePower(active);
  }
}
