package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Changes `cluster.json` under a writing client, and compares the impact that `check` announces
/// with what the client experiences. Each test builds on the file of the one before it.
/// `-Dfutago.lab.builtBy=COMMAND` builds the cluster with an older `futago` first.
@Tag("faults")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class ChangesLabTest {
  private static final Duration DEADLINE = Duration.ofMinutes(5);

  /// Several times the pause that a reload and the load of `apply` cause.
  private static final Duration NO_DOWNTIME = Duration.ofSeconds(3);

  private static final Duration FEW_SECONDS = Duration.ofSeconds(45);
  private static final String OLD_ADDRESS = "192.168.137.201";
  private static final String NEW_ADDRESS = "192.168.137.222";
  private static final String DATA = "/mnt/pgsql-data/data";

  @RegisterExtension static final FaultLab LAB = new FaultLab();

  private static LabCluster cluster;
  private static ObjectNode spec;
  private static ClientRun client;

  @BeforeAll
  static void startClient() throws Exception {
    cluster = LAB.cluster();
    spec = (ObjectNode) JsonMapper.shared().readTree(Files.readString(LAB.spec()));
    String targets = "%1$s,%1$s:5433,%2$s:5433".formatted(OLD_ADDRESS, NEW_ADDRESS);
    client =
        ClientRun.start(
            cluster.lab()::insideCommand,
            Path.of("target/lab"),
            targets,
            LabCluster.PASSWORD,
            "app",
            200,
            2);
    awaitWrites(Instant.now());
  }

  @AfterAll
  static void stopClient() throws Exception {
    client.close();
  }

  @Test
  @Order(1)
  void aReloadableSettingClientNetworksAndTls() throws Exception {
    settings().put("work_mem", "32MB");
    postgresql().put("clients", "192.168.137.0/24, 10.9.0.0/16");

    change(
        0,
        "work_mem: 4MB → 32MB (no downtime)",
        "postgresql.clients: 192.168.137.0/24 → 192.168.137.0/24, 10.9.0.0/16 (no downtime)");

    assertThat(sql("SHOW work_mem")).isEqualTo("32MB");
    assertThat(cluster.on(active(), "PGSSLMODE=disable psql -w -U app -h " + OLD_ADDRESS))
        .contains("no pg_hba.conf entry");
  }

  @Test
  @Order(2)
  void twoSettingsThatNeedARestart() throws Exception {
    settings().put("max_connections", 60).put("shared_buffers", "96MB");

    change(1, "max_connections: 100 → 60 (a few seconds of downtime)", "restarts once");

    assertThat(sql("SHOW shared_buffers")).isEqualTo("96MB");
  }

  @Test
  @Order(3)
  void anInvalidSettingAndImpossibleChangesAreRefused() throws Exception {
    ObjectNode good = spec.deepCopy();
    settings().put("work_mem", "32mb");
    refused("work_mem: 32MB → 32mb (not possible)", "Valid units");
    spec = good.deepCopy();
    spec.withObject("/drbd").put("mount", "/mnt/other");
    refused("drbd.mount: /mnt/pgsql-data → /mnt/other (not possible)");
    spec = good.deepCopy();
    spec.withObject("/virtualIp").put("address", "192.168.137.1");
    refused("Another machine already uses");
    spec = good;
  }

  @Test
  @Order(4)
  void aSettingThatPreventsTheStartIsRolledBack() throws Exception {
    String before = active();
    Instant began = Instant.now();
    settings().put("shared_buffers", "900GB");

    LabCluster.Result result = futago("apply");

    settings().put("shared_buffers", "96MB");
    assertThat(result.status()).as(result.output()).isOne();
    assertThat(result.output()).contains("rolled back", "shared memory");
    assertThat(outageSince(began)).isLessThan(FEW_SECONDS);
    assertThat(active()).isEqualTo(before);
    assertThat(futago("apply").output()).contains("Nothing to do");
  }

  @Test
  @Order(5)
  void thePortWithASetting() throws Exception {
    postgresql().put("port", 5433);
    settings().put("max_connections", 70);

    change(1, "postgresql.port: 5432 → 5433 (a few seconds of downtime)");

    assertThat(sql("SHOW max_connections")).isEqualTo("70");
  }

  @Test
  @Order(6)
  void theVirtualIp() throws Exception {
    spec.withObject("/virtualIp").put("address", NEW_ADDRESS);

    change(
        1,
        "virtualIp.address: %s → %s (a few seconds of downtime)"
            .formatted(OLD_ADDRESS, NEW_ADDRESS));

    assertThat(cluster.on(active(), "ip -br address")).doesNotContain(OLD_ADDRESS);
    String verified =
        "psql -w 'user=app port=5433 sslmode=verify-full sslrootcert=%s/server.crt host=%s'"
            .formatted(DATA, NEW_ADDRESS);
    assertThat(cluster.on(active(), verified)).contains("no password supplied");
  }

  @Test
  @Order(7)
  void thePrefixOfTheVirtualIp() throws Exception {
    spec.withObject("/virtualIp").put("prefix", 23);

    change(1, "virtualIp.prefix: 24 → 23 (a few seconds of downtime)");

    assertThat(cluster.on(active(), "ip -br address"))
        .contains(NEW_ADDRESS + "/23")
        .doesNotContain(NEW_ADDRESS + "/24");
  }

  @Test
  @Order(8)
  void theOwnersEditsStayAndAnErrorBlocksTheSwitchover() throws Exception {
    String before = active();
    sql("ALTER SYSTEM SET log_line_prefix = '%m '");
    cluster.runOrFail(before, "echo 'host all app 10.20.50.7 md5' >>" + DATA + "/pg_hba.conf");
    awaitCheck(1, "would not start");

    LabCluster.Result refusal = futago("switchover", "--yes");

    assertThat(refusal.status()).as(refusal.output()).isEqualTo(3);
    assertThat(refusal.output()).containsPattern("pg_hba.conf, line \\d+: invalid IP mask");
    cluster.runOrFail(
        before,
        "runuser -u postgres -- sed -i '$s/host/hostssl/; $s#50.7#50.7/32#' "
            + DATA
            + "/pg_hba.conf");
    awaitCheck(0, "All is well");
    assertThat(futago("apply").output()).contains("Nothing to do");
    assertThat(futago("switchover", "--yes").status()).isZero();
    awaitWrites(Instant.now());
    assertThat(active()).isNotEqualTo(before);
    assertThat(futago("apply").output()).contains("Nothing to do");
    assertNothingIsLost();
  }

  @Test
  @Order(9)
  void theStandbysDiskOnceItIsDetached() throws Exception {
    String standby = TwoHosts.peerOf(active());
    int index = standby.equals("alice") ? 0 : 1;
    spec.withObject("/nodes/" + index + "/disk").put("device", "/dev/mapper/replacement");
    // A second name for the same disk, which is blanked below.
    cluster.runOrFail(standby, "dmsetup table data | dmsetup create replacement");
    refused("DRBD is still using the old disk /dev/mapper/data");
    cluster.runOrFail(standby, "drbdadm detach pgsql && wipefs -a /dev/mapper/replacement");
    cluster.runOrFail(
        standby, "dd if=/dev/zero of=/dev/mapper/replacement bs=1M count=64 oflag=direct");
    ObjectNode onlyTheDisk = spec.deepCopy();
    spec.withObject("/drbd").put("port", 7790);
    refused(standby + ": DRBD has no disk");
    spec = onlyTheDisk;

    change(0, "/dev/mapper/data → /dev/mapper/replacement (no downtime)");

    assertThat(futago("switchover", "--yes").status()).isZero();
    awaitWrites(Instant.now());
    assertThat(cluster.on(active(), "drbdsetup show")).contains("/dev/mapper/replacement");
    assertNothingIsLost();
  }

  /// Applies the changed spec and verifies its impact on the client.
  ///
  /// @param restarts how many times PostgreSQL must restart
  /// @param announced text that `check` must print beforehand
  private void change(int restarts, String... announced) throws Exception {
    LabCluster.Result check = futago("check");
    assertThat(check.output()).contains(announced);
    int startsBefore = serverStartCount();
    Instant began = Instant.now();

    LabCluster.Result result = futago("apply");

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(outageSince(began)).isLessThan(restarts == 0 ? NO_DOWNTIME : FEW_SECONDS);
    assertThat(serverStartCount() - startsBefore).as("restarts").isEqualTo(restarts);
    assertNothingIsLost();
    assertThat(futago("apply").output()).contains("Nothing to do");
    awaitCheck(0, "All is well");
  }

  private void refused(String... reasons) throws Exception {
    int startsBefore = serverStartCount();

    LabCluster.Result result = futago("apply");

    assertThat(result.status()).as(result.output()).isEqualTo(3);
    assertThat(result.output()).contains(reasons).doesNotContain("[ ok ]");
    assertThat(serverStartCount()).isEqualTo(startsBefore);
  }

  private static void awaitWrites(Instant since) throws Exception {
    LabCluster.await(
        "the client writes", DEADLINE, () -> client.acknowledgedSince(since).size() > 15);
  }

  private Duration outageSince(Instant began) throws Exception {
    awaitWrites(Instant.now());
    Duration outage = client.outageSince(began).orElse(Duration.ZERO);
    LabCluster.log("longest pause between two writes: " + outage.toMillis() + " ms");
    return outage;
  }

  private void assertNothingIsLost() throws Exception {
    Set<Long> acknowledged = client.acknowledged();
    assertThat(
            sql("SELECT n FROM client_rows").lines().map(Long::valueOf).collect(Collectors.toSet()))
        .containsAll(acknowledged);
  }

  private void awaitCheck(int status, String words) throws Exception {
    LabCluster.await(
        words,
        DEADLINE,
        () -> {
          LabCluster.Result result = futago("status", "--check");
          return result.status() == status && result.output().contains(words);
        });
  }

  private int serverStartCount() throws Exception {
    return Integer.parseInt(
        cluster.on(active(), "journalctl -q -t postgres | grep -c 'ready to accept connections'"));
  }

  private String active() throws Exception {
    return new LabInspector(cluster).active();
  }

  private String sql(String statement) throws Exception {
    String psql =
        "cd /; runuser -u postgres -- psql -XAt -d app -p $(sed -n 4p %s/postmaster.pid) -c "
            .formatted(DATA);
    return cluster.runOrFail(active(), psql + Shell.quote(statement));
  }

  private static ObjectNode postgresql() {
    return spec.withObject("/postgresql");
  }

  private static ObjectNode settings() {
    return spec.withObject("/postgresql/settings");
  }

  private LabCluster.Result futago(String command, String... options) throws Exception {
    Path file =
        Files.writeString(cluster.spec().resolveSibling("changes.json"), spec.toPrettyString());
    return cluster.futago(LabCluster.words(command, file, options));
  }
}
