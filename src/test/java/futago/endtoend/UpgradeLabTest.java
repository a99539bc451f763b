package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Upgrades the recommended cluster on Debian 13 to PostgreSQL 18 while an application writes, and
/// goes back. The lab has no PGDG repository, so the nodes get conda-forge's build.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class UpgradeLabTest {
  /// Enough for a second copy of the data.
  private static final int DISK_MIB = 1000;

  private static final String[] UPGRADE = {"--postgresql", "18", "--confirm", "pgha"};

  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private static String beforeTheUpgrade;

  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final LabMachines machines = CLUSTER.machines();

  @BeforeAll
  static void prepareNodes() throws Exception {
    for (String node : CLUSTER.nodes()) {
      installNewVersion(node);
      CLUSTER.extendDisk(node, DISK_MIB);
    }
    CLUSTER.succeeds("grow", "--yes");
    // Debian's 17 is a later minor release, with a column option that conda-forge's 18 does not
    // know yet.
    CLUSTER
        .machines()
        .run(
            CLUSTER.client().servingHost(),
            """
            cd /; for database in app crm postgres; do
              runuser -u postgres -- psql -Xq -d $database -c "UPDATE pg_attribute SET attoptions = NULL
                WHERE attrelid >= 16384 AND attoptions::text LIKE '%pg_attver%'" || exit
            done
            """);
  }

  @Test
  @Order(1)
  void aPowerCutBetweenTheRenamesLeavesTheOldVersion() throws Exception {

    String active = client.servingHost();
    machines.run(active, "touch /run/pause-mv");

    try (var background = Executors.newSingleThreadExecutor()) {
      Future<LabCluster.Result> upgrade = background.submit(() -> CLUSTER.upgrade(UPGRADE));
      await(
          "the first rename is done",
          Duration.ofMinutes(20),
          () ->
              upgrade.isDone()
                  || machines
                      .tryRun(active, "rm /tmp/paused && sync -f /mnt/pgsql-data")
                      .isPresent());
      assertThat(upgrade.isDone()).as(() -> upgrade.resultNow().output()).isFalse();
      CLUSTER.lab().powerOff(active);
      LabCluster.log(upgrade.get().output());
      assertThat(upgrade.get().status()).isOne();
    }

    application.assertHealthyAndComplete();
    assertVersion("17");
  }

  @Test
  @Order(2)
  void theSameCommandFinishesTheUpgrade() throws Exception {
    String standby = CLUSTER.peerOf(client.servingHost());
    beforeTheUpgrade = client.query("app", "SELECT now()");
    application.awaitWrites();
    Instant start = Instant.now();

    assertThat(succeeds(UPGRADE)).contains("Equal in both versions", "[backup.drill]");

    application.longestPauseSince(start);
    application.assertHealthyAndComplete();
    assertVersion("18");
    assertThat(client.servingHost()).isEqualTo(standby);
    machines.run(
        standby,
        "cd /; runuser -u postgres -- /usr/lib/postgresql/18/bin/pg_amcheck -h /var/run/postgresql"
            + " --install-missing --heapallindexed crm");
    assertThat(succeeds(UPGRADE)).contains("Nothing to do");
  }

  @Test
  @Order(3)
  void aTableComesBackFromABackupOfTheOldVersion() throws Exception {
    CLUSTER.asSuperuser("DROP TABLE film_actor CASCADE");

    CLUSTER.succeeds("restore", "--table", "film_actor", "--to", beforeTheUpgrade);

    application.assertHealthyAndComplete();
  }

  @Test
  @Order(4)
  void aRollbackDiscardsWhatCameAfterTheUpgrade() throws Exception {
    List<String> hashes = client.rowHashes();
    CLUSTER.asSuperuser("DELETE FROM film_actor");

    assertThat(succeeds("--rollback", "--confirm", "pgha"))
        .contains("DISCARDED", "in the database app", "[backup.drill]");

    await("the database answers", RECOVERY_TIMEOUT, client::canConnect);
    assertVersion("17");
    assertThat(client.rowHashes()).isEqualTo(hashes);
    succeeds("--delete-old-data", "--confirm", "pgha");
    assertThat(machines.run(client.servingHost(), "ls /mnt/pgsql-data"))
        .doesNotContain("futago-upgrade");
  }

  private static void installNewVersion(String node) throws Exception {
    LabMachines machines = CLUSTER.machines();
    if (machines.tryRun(node, "[ -e /usr/lib/postgresql/18 ]").isPresent()) {
      return;
    }
    var pack =
        new ProcessBuilder(
            "tar",
            "-C",
            "/",
            "-c",
            "--exclude=include",
            "--exclude=*.a",
            "var/cache/futago/postgresql/18");
    var unpack = new ProcessBuilder(CLUSTER.lab().sshCommand(node, List.of("tar -C / -x")));
    for (Process process : ProcessBuilder.startPipeline(List.of(pack, unpack))) {
      assertThat(process.waitFor()).isZero();
    }
    machines.run(node, "bash -c " + Shell.quote(TwoHosts.script("second-version.sh")));
    // In the sandbox of a restore drill, a program cannot look for libraries relative to itself.
    machines.run(
        node,
        """
        ldd /var/cache/futago/postgresql/18/bin/postgres | while read -r name _ path _; do
          case $path in /var/cache/*) ldconfig -p | grep -qF "$name " || cp "$path" /usr/local/lib ;; esac
        done; ldconfig && sync
        """);
  }

  private void assertVersion(String version) throws Exception {
    assertThat(client.query("app", "SHOW server_version")).startsWith(version + ".");
    assertThat(CLUSTER.spec().at("/postgresql/version").asString()).isEqualTo(version);
  }

  private static String succeeds(String... options) throws Exception {
    LabCluster.Result result = CLUSTER.upgrade(options);
    LabCluster.log(result.output());
    assertThat(result.status()).isZero();
    return result.output();
  }
}
