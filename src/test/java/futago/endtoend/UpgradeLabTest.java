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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Takes the recommended cluster from Debian 12 and PostgreSQL 15 to Debian 13 and PostgreSQL 17
/// while an application writes, with power cuts and the ways back.
@Tag("lifecycle")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class UpgradeLabTest {
  /// Enough for a second copy of the data.
  private static final int DISK_MIB = 1000;

  private static final String[] SYSTEM = {"--os", "--confirm", "pgha"};
  private static final String[] POSTGRESQL = {"--postgresql", "17", "--confirm", "pgha"};

  @RegisterExtension
  private static final RecommendedCluster CLUSTER = RecommendedCluster.withFenceDevices();

  private static final LocaleDatabase NAMES = new LocaleDatabase(CLUSTER);

  private static String beforeTheMajorUpgrade;

  private final RunningApplication application = CLUSTER.application();
  private final ApplicationClient client = CLUSTER.client();
  private final LabMachines machines = CLUSTER.machines();

  private String active;
  private String standby;
  private Instant start;

  @BeforeAll
  static void prepareCluster() throws Exception {
    NAMES.create();
    if (CLUSTER.diskMiB(CLUSTER.nodes().getFirst()) < DISK_MIB) {
      LabMachines.inParallel(CLUSTER.nodes(), node -> CLUSTER.extendDisk(node, DISK_MIB));
      CLUSTER.succeeds("grow", "--yes");
    }
  }

  @BeforeEach
  void findRoles() throws Exception {
    active = client.servingHost();
    standby = CLUSTER.peerOf(active);
    start = Instant.now();
  }

  @Test
  @Order(1)
  void firstNode() throws Exception {
    LocaleDatabase.IndexFiles before = NAMES.indexFiles();

    // With a sort language, the C library also affects the trigram index of the database "crm".
    assertThat(CLUSTER.upgradeSucceeds(SYSTEM))
        .containsPattern("indexes: [1-9],")
        .contains("Try your applications");

    application.longestPauseSince(start);
    assertThat(client.servingHost()).isEqualTo(standby);
    assertThat(CLUSTER.release(standby)).isEqualTo("13");
    assertThat(CLUSTER.release(active)).isEqualTo("12");
    assertThat(NAMES.indexFiles().text()).isNotEqualTo(before.text());
    assertThat(NAMES.indexFiles().number()).isEqualTo(before.number());
    NAMES.assertSound();
    application.assertComplete(client);
    assertThat(CLUSTER.futago("status").output()).contains("it cannot rejoin the cluster");
    assertThat(CLUSTER.futago("update", "--yes").output()).contains("is not finished");
  }

  @Test
  @Order(2)
  void switchBack() throws Exception {
    LocaleDatabase.IndexFiles before = NAMES.indexFiles();

    CLUSTER.upgradeSucceeds("--os", "--rollback", "--yes");

    application.longestPauseSince(start);
    assertThat(CLUSTER.release(client.servingHost())).isEqualTo("12");
    assertThat(NAMES.indexFiles().text()).isNotEqualTo(before.text());
    NAMES.assertSound();
    application.assertComplete(client);
  }

  /// Nobody has planned this move, and the old node cannot rejoin afterward.
  @Test
  @Order(3)
  void powerCutBetweenTheReleases() throws Exception {
    application.awaitRedundancy();
    LocaleDatabase.IndexFiles before = NAMES.indexFiles();

    CLUSTER.lab().powerOff(active);

    application.longestPauseSince(start);
    assertThat(CLUSTER.release(client.servingHost())).isEqualTo("13");
    assertThat(NAMES.indexFiles().text()).isNotEqualTo(before.text());
    NAMES.assertSound();
    application.assertComplete(client);
    await("the old node is back", RECOVERY_TIMEOUT, () -> machines.bootId(active).isPresent());
  }

  @Test
  @Order(4)
  void secondNode() throws Exception {
    String serverStart = client.serverStartTime();

    assertThat(CLUSTER.upgradeSucceeds(SYSTEM)).contains("Both nodes run Debian 13. PostgreSQL 15");

    application.longestPauseSince(start);
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
    assertThat(CLUSTER.release(standby)).isEqualTo("13");
    assertThat(CLUSTER.release("witness")).isEqualTo("13");
    application.assertHealthyAndComplete();
    assertThat(CLUSTER.upgradeSucceeds(SYSTEM)).contains("Nothing to do");
    CLUSTER.succeeds("apply", "--yes");
    assertThat(client.serverStartTime()).isEqualTo(serverStart);
  }

  /// The nodes have kept the pgBackRest version of the repository host, which is too old.
  @Test
  @Order(5)
  void repositoryHost() throws Exception {
    machines.run(
        "witness",
        "DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends install pgbackrest");

    assertThat(CLUSTER.succeeds("update", "--yes")).contains("[update.pgbackrest]");

    assertThat(client.servingHost()).isEqualTo(active);
  }

  @Test
  @Order(6)
  void rehearsal() throws Exception {
    assertThat(CLUSTER.upgradeSucceeds("--postgresql", "17", "--rehearse", "--yes"))
        .contains("Expected downtime");

    assertVersion("15");
    for (String node : CLUSTER.nodes()) {
      String script = TwoHosts.script("pause-upgrade.sh");
      machines.run(node, Shell.quote(List.of("bash", "-c", script, "pause", "17")) + " && sync");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"pg_upgrade", "mv"})
  @Order(7)
  void powerCutDuringTheMajorUpgrade(String command) throws Exception {
    machines.run(active, "touch /run/pause-" + command);

    try (var background = Executors.newSingleThreadExecutor()) {
      Future<LabCluster.Result> upgrade = background.submit(() -> CLUSTER.upgrade(POSTGRESQL));
      String isPaused = "rm /tmp/paused && sync -f /mnt/pgsql-data";
      await(
          "the job has reached " + command,
          Duration.ofMinutes(20),
          () -> upgrade.isDone() || machines.tryRun(active, isPaused).isPresent());
      assertThat(upgrade.isDone()).as(() -> upgrade.resultNow().output()).isFalse();
      CLUSTER.lab().powerOff(active);
      LabCluster.log(upgrade.get().output());
      assertThat(upgrade.get().status()).isNotZero();
    }

    application.assertHealthyAndComplete();
    assertVersion("15");
  }

  @Test
  @Order(8)
  void majorUpgrade() throws Exception {
    beforeTheMajorUpgrade = client.query("app", "SELECT now()");
    application.awaitWrites();

    assertThat(CLUSTER.upgradeSucceeds(POSTGRESQL))
        .contains("Equal in both versions", "[backup.drill]");

    application.longestPauseSince(start);
    application.assertHealthyAndComplete();
    assertVersion("17");
    assertThat(client.servingHost()).isEqualTo(standby);
    NAMES.assertSound();
    machines.run(
        standby,
        "cd /; runuser -u postgres -- /usr/lib/postgresql/17/bin/pg_amcheck"
            + " --install-missing --heapallindexed -d app -d crm -d names");
    assertThat(CLUSTER.upgradeSucceeds(POSTGRESQL)).contains("Nothing to do");
  }

  @Test
  @Order(9)
  void restoreFromTheOldVersion() throws Exception {
    CLUSTER.asSuperuser("DROP TABLE film_actor CASCADE");

    CLUSTER.succeeds("restore", "--table", "film_actor", "--to", beforeTheMajorUpgrade);

    application.assertComplete(client);
  }

  @Test
  @Order(10)
  void applyAndPowerCut() throws Exception {
    String serverStart = client.serverStartTime();
    CLUSTER.spec().withObject("/postgresql/settings").put("work_mem", "8MB");
    CLUSTER.succeeds("apply", "--yes");
    assertThat(client.serverStartTime()).isEqualTo(serverStart);

    CLUSTER.cutPower(active);

    application.longestPauseSince(start);
    CLUSTER.restorePower(active);
    application.assertHealthyAndComplete();
    assertThat(client.servingHost()).isEqualTo(standby);
    assertThat(client.query("app", "SHOW work_mem")).isEqualTo("8MB");
  }

  @Test
  @Order(11)
  void rollback() throws Exception {
    List<String> hashes = client.rowHashes();
    CLUSTER.asSuperuser("DELETE FROM film_actor");

    assertThat(CLUSTER.upgradeSucceeds("--rollback", "--confirm", "pgha"))
        .contains("DISCARDED", "in the database app", "[backup.drill]");

    await("the database answers", RECOVERY_TIMEOUT, client::canConnect);
    assertVersion("15");
    assertThat(client.rowHashes()).isEqualTo(hashes);
    NAMES.assertSound();
    CLUSTER.upgradeSucceeds("--delete-old-data", "--confirm", "pgha");
    assertThat(machines.run(client.servingHost(), "ls /mnt/pgsql-data"))
        .doesNotContain("futago-upgrade");
  }

  private void assertVersion(String version) throws Exception {
    assertThat(client.query("app", "SHOW server_version")).startsWith(version + ".");
    assertThat(CLUSTER.spec().at("/postgresql/version").asString("15")).isEqualTo(version);
  }
}
