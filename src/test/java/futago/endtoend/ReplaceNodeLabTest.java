package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import futago.practice.lab.SpareMachines;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

/// Moves a cluster with every option to two new machines while a client writes. The first old node
/// is destroyed, and the second is still running. Each test builds on the one before it.
@Tag("faults")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class ReplaceNodeLabTest {
  private static final Duration DEADLINE = Duration.ofMinutes(15);

  /// Less than any restart or failover takes, but enough for a busy lab.
  private static final Duration NO_DOWNTIME = Duration.ofSeconds(5);

  private static final String GATEWAY = "192.168.137.1";
  private static final String WEBHOOK_PORT = "8099";
  private static final String SERVER_START = "SELECT pg_postmaster_start_time()";
  private static final String LOCALE = "de_DE.UTF-8";

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.BACKUPS);

  private static LabCluster cluster;
  private static LabNas nas;
  private static LabMachines machines;
  private static JsonLines webhook;
  private static ObjectNode spec;
  private static Optional<ClientRun> client = Optional.empty();

  @BeforeAll
  static void buildTheCluster() throws Exception {
    cluster = LAB.cluster();
    machines = new LabMachines(cluster.lab());
    nas = new LabNas(cluster);
    webhook = FaultLab.startWebhook(cluster);

    cluster.protect(List.of(LabProtection.values()));
    spec = (ObjectNode) JsonMapper.shared().readTree(Files.readString(nas.spec(LabNas.DIRECTORY)));
    spec.putArray("alerts")
        .addObject()
        .put("webhook", "http://" + GATEWAY + ":" + WEBHOOK_PORT + "/alerts");
    Map<String, String> environment = new HashMap<>(LabNas.environment(LabNas.KEY));
    environment.put("FUTAGO_FENCING_PASSWORD", "lab-switch");
    LabCluster.Result built = cluster.futagoWith(environment, LabCluster.words("apply", file()));
    assertThat(built.status()).as(built.output()).isZero();
    client = Optional.of(cluster.startClient());
  }

  @AfterAll
  static void stop() throws Exception {
    if (client.isPresent()) {
      client.get().close();
    }
    Optional.ofNullable(webhook).ifPresent(JsonLines::close);
    if (StopAtFirstFailure.hasFailed(ReplaceNodeLabTest.class)) {
      machines.keepEvidence();
    }
    if (machines != null) {
      machines.close();
    }
  }

  @Test
  @Order(1)
  void anUnchangedFileReplacesNothing() throws Exception {
    assertThat(futago(0, "replace-node")).contains("No node needs to be replaced");
  }

  @Test
  @Order(2)
  void aDestroyedNodeIsReplacedWithoutDowntime() throws Exception {
    if (isActive("bob")) {
      futago(0, "switchover", "--yes");
    }
    // Either node might have run the last drill. This test covers the loss of its result.
    machines.run("alice", "rm -f /var/lib/futago-backup/proof-*");
    createDatabaseWithLocale("alice");
    spec.withObject("/postgresql").putArray("locale").add("C").add(LOCALE);
    String started = sql("alice", SERVER_START);
    // Adding a machine restarts every fence device, so it must come first.
    addMachine(1, "carol", "eth0");
    // A database that is being restarted would stay down, because bob can no longer be fenced.
    assertThat(sql("alice", SERVER_START)).as("before bob is destroyed").isEqualTo(started);
    machines.destroy("bob");
    awaitWrites();
    for (String command : List.of("check", "apply")) {
      assertThat(futago(3, command)).contains("futago replace-node").doesNotContain("[ ok ]");
    }
    assertThat(futago(3, "replace-node", "--confirm", "carol")).doesNotContain("[ ok ]");
    Instant began = Instant.now();

    log(futago(0, "replace-node", "--confirm", "bob"));

    assertNoDowntime("alice", started, began);
    assertThat(webhook.since(began).toString()).contains("carol");
    // No node has a drill result now, so apply would run the drill if the timer has not.
    machines.run("carol", LabNas.RUN_SCHEDULED_DRILL);
    assertThat(futago(0, "apply")).contains("Nothing to do");
  }

  @Test
  @Order(3)
  void theOldNodeReturnsAndDoesNoHarm() throws Exception {
    String started = sql("alice", SERVER_START);
    Instant began = Instant.now();

    cluster.lab().powerOn("bob");

    await(
        "bob has elected itself",
        DEADLINE,
        () -> machines.outputOf("bob", "crm_mon -1").matches("(?s).*DC: bob .*WITHOUT quorum.*"));
    await(
        "the witness rejects bob",
        DEADLINE,
        () ->
            machines
                .outputOf("witness", "journalctl -u corosync-qnetd")
                .contains("has been revoked"));
    awaitHealthy();
    assertThat(machines.outputOf("bob", "crm_mon -1; ip -o address"))
        .contains("No active resources")
        .doesNotContain("192.168.137.201");
    assertNoDowntime("alice", started, began);
  }

  /// The old node is still running, so this also shows that it cannot block the witness's vote.
  @Test
  @Order(4)
  void theDatabaseFailsOverToTheNewNode() throws Exception {
    machines.holdClusterAtNextBoot("alice");
    Instant failed = Instant.now();

    cluster.lab().powerOff("alice");

    await("carol is active", DEADLINE, () -> isActive("carol"));
    log("failover to carol: " + longestPauseSince(failed).toMillis() + " ms");
    assertNothingIsLost("carol");
    assertServesDatabaseWithLocale("carol");
    cluster.lab().powerOff("bob");
    machines.releaseCluster("alice");
    awaitHealthy();
    futago(0, "backup");
  }

  /// The new machine's interface has another name, which changes the virtual IP's resource.
  @Test
  @Order(5)
  void aRunningNodeIsReplacedDespiteInterruptions() throws Exception {
    addMachine(0, "dave", "ens1");
    String started = sql("carol", SERVER_START);
    Instant began = Instant.now();
    FutagoRun.Launch usual = cluster.launch();
    var environment = new HashMap<>(usual.environment());
    environment.put("FUTAGO_FENCING_PASSWORD", "lab-switch");
    var way = new FutagoRun.Launch(usual.command(), environment, usual.state(), usual.cluster());
    List<String> command = List.of(LabCluster.words("replace-node", file(), "--confirm", "alice"));

    for (String step : List.of("replace.detach", "replace.membership", "pacemaker.guard")) {
      FutagoRun run = way.start(command);
      assertThat(run.await(FutagoRun.hasReached(step))).as(run.output()).isTrue();
      assertThat(run.killAfter(Duration.ofSeconds(1))).as(run.output()).isTrue();
      log("killed at " + run.lastStartedAction());
    }
    assertThat(futago(3, "apply")).contains("futago replace-node");
    FutagoRun last = way.start(command);

    assertThat(last.end(DEADLINE)).as(last.output()).isZero();
    assertNoDowntime("carol", started, began);
    assertThat(machines.outputOf("alice", "systemctl is-enabled corosync pacemaker futago-alert"))
        .doesNotContain("enabled");
    futago(0, "switchover", "--yes");
    awaitWrites();
    assertNothingIsLost("dave");
    assertServesDatabaseWithLocale("dave");
    awaitHealthy();
  }

  /// Like an import, this generates the locale on both nodes and does not change `cluster.json`.
  private static void createDatabaseWithLocale(String active) throws Exception {
    cluster.runOnBothOrFail("localedef --no-archive -i de_DE -f UTF-8 " + LOCALE + " && sync");
    sql(active, "CREATE DATABASE german TEMPLATE template0 LOCALE '" + LOCALE + "'");
    sqlIn(active, "german", "CREATE TABLE words AS SELECT unnest(ARRAY['B', 'a']) AS word");
  }

  /// The C locale would sort `B` first.
  private static void assertServesDatabaseWithLocale(String active) throws Exception {
    assertThat(sqlIn(active, "german", "SELECT min(word) FROM words")).isEqualTo("a");
  }

  /// Boots a blank machine, and puts it at this position in `cluster.json`.
  private static void addMachine(int position, String name, String interfaceName) throws Exception {
    SpareMachines.Addresses addresses = machines.addSpare(name, interfaceName);
    if (nas.isShare()) {
      // The NFS client's accounts would otherwise take the UID that postgres has on the peer.
      machines.run(name, "echo FIRST_SYSTEM_UID=900 >>/etc/adduser.conf");
      machines.run(
          name, "apt-get -q update && apt-get -qy --no-install-recommends install nfs-common");
      String share = machines.run("alice", "grep /srv/nas /etc/fstab");
      machines.run(name, "echo " + Shell.quote(share) + " >>/etc/fstab && mount -m /srv/nas");
    }
    var node = (ObjectNode) spec.withArray("nodes").get(position);
    node.put("name", name).put("address", addresses.cluster()).put("interface", interfaceName);
    node.withObject("/ssh").put("host", addresses.cluster());
    node.withObject("/replication").put("address", addresses.replication());
    node.withObject("/fencing/options").put("ip", addresses.fenceDevice());
  }

  private static void assertNoDowntime(String active, String serverStart, Instant since)
      throws Exception {
    Duration pause = longestPauseSince(since);
    log("longest pause between two writes: " + pause.toMillis() + " ms");
    assertThat(pause).isLessThan(NO_DOWNTIME);
    assertThat(sql(active, SERVER_START)).isEqualTo(serverStart);
    assertNothingIsLost(active);
  }

  private static void awaitWrites() throws Exception {
    Instant now = Instant.now();
    await("the client writes", DEADLINE, () -> writer().acknowledgedSince(now).size() > 15);
  }

  /// Waits until the client writes, and then measures.
  private static Duration longestPauseSince(Instant since) throws Exception {
    awaitWrites();
    return writer().outageSince(since).orElse(Duration.ZERO);
  }

  private static void assertNothingIsLost(String active) throws Exception {
    Set<Long> acknowledged = writer().acknowledged();
    Set<Long> stored =
        sql(active, "SELECT n FROM client_rows")
            .lines()
            .map(Long::valueOf)
            .collect(Collectors.toSet());
    assertThat(stored).containsAll(acknowledged);
    log("all " + acknowledged.size() + " acknowledged rows are on " + active);
  }

  private static void awaitHealthy() throws Exception {
    String[] check = LabCluster.words("status", file(), "--check");
    await("the cluster is healthy", DEADLINE, () -> cluster.futago(check).status() == 0);
  }

  private static ClientRun writer() {
    return client.orElseThrow();
  }

  private static boolean isActive(String node) throws Exception {
    return machines.tryRun(node, "pg_isready -q").isPresent();
  }

  private static String sql(String node, String statement) throws Exception {
    return sqlIn(node, "app", statement);
  }

  private static String sqlIn(String node, String database, String statement) throws Exception {
    String arguments = Shell.quote(List.of("-d", database, "-c", statement));
    return machines.run(node, "cd /; runuser -u postgres -- psql -XAt " + arguments);
  }

  /// Runs a command without the backup key, which the new nodes must get from their peer.
  private static String futago(int status, String command, String... options) throws Exception {
    LabCluster.Result result = cluster.futago(LabCluster.words(command, file(), options));
    assertThat(result.status()).as(result.output()).isEqualTo(status);
    return result.output();
  }

  private static Path file() throws Exception {
    return Files.writeString(cluster.spec().resolveSibling("replace.json"), spec.toPrettyString());
  }
}
