package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static futago.endtoend.LabCluster.since;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/// Base class for double-failure tests on two real nodes. A client writes through the virtual IP
/// throughout. At the end, every acknowledged row must exist on one node and, after a switchover,
/// on the other. Each test prints its timings, and starts and ends with a healthy cluster.
@Tag("safety")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
abstract class DoubleFailure {
  final LabCluster cluster;
  final LabInspector inspector;

  /// How long to watch for an unwanted failover. A permitted failover was measured at 30 s.
  static final Duration FAILOVER_WATCH_TIME = Duration.ofSeconds(100);

  static final Duration LONG = Duration.ofMinutes(10);

  DoubleFailure(LabFixture lab) {
    cluster = lab.cluster();
    inspector = new LabInspector(cluster);
  }

  /// Resolves a split brain by discarding the given node's changes, and asserts that the peer's
  /// rows all survive.
  void discardChangesOf(String node, ClientRun client, Instant since) throws Exception {
    await(
        "DRBD refuses to connect",
        LONG,
        () -> (drbd(node) + drbd(TwoHosts.peerOf(node))).contains("cs:StandAlone"));
    Instant repaired = Instant.now();
    succeeds("repair", "--discard", node, "--wait", "5m");
    assertThat(inspector.sql("SELECT 1")).as("a query as soon as repair has ended").isEqualTo("1");
    inspector.awaitHealthy(LONG);
    log("measured: repair, healthy after " + since(repaired));
    client.close();
    inspector.assertNothingIsLost(client, since);
    succeeds("switchover", "--wait", "5m");
    inspector.assertNothingIsLost(client, since);
    inspector.sql("DROP TABLE client_rows");
    inspector.awaitHealthy(LONG);
  }

  void succeeds(String command, String... more) throws Exception {
    cluster.succeeds(command, more);
  }

  void serveOnTheSecondNode() throws Exception {
    if (!inspector.active().equals("bob")) {
      succeeds("switchover", "--to", "bob", "--wait", "5m");
    }
  }

  /// Starts a client and waits until it has written the given number of rows.
  ClientRun startWriting(int rows) throws Exception {
    ClientRun client = cluster.startClient();
    await("the client writes", LONG, () -> client.acknowledged().size() >= rows);
    return client;
  }

  /// Blocks only DRBD's port and waits until the active node has that many unreplicated rows.
  void writeWithoutReplication(ClientRun client, int rows) throws Exception {
    cutReplication();
    await("DRBD's handler forbids the takeover", LONG, this::hasFenceConstraint);
    int before = client.acknowledged().size();
    await("rows on one node", LONG, () -> client.acknowledged().size() >= before + rows);
  }

  void cutReplication() throws Exception {
    cluster.runOnBothOrFail(
        PacketDrops.begin("ip_proto tcp dst_port 7788", "ip_proto tcp src_port 7788"));
  }

  void restoreReplication() throws Exception {
    cluster.runOnBothOrFail(PacketDrops.END);
  }

  void restoreReplication(String node) throws Exception {
    cluster.runOrFail(node, PacketDrops.END);
  }

  boolean hasFenceConstraint() throws Exception {
    return cluster
        .on(inspector.active(), "cibadmin --query --scope constraints")
        .contains("drbd-fence-by-handler-pgsql-ms_drbd");
  }

  String drbd(String node) throws Exception {
    return cluster.runIfUp(node, "cat /proc/drbd");
  }

  /// Asserts that no node becomes active for longer than a failover would take.
  void assertNoNodeIsActive(ClientRun client) throws Exception {
    int before = client.acknowledged().size();
    Instant end = Instant.now().plus(FAILOVER_WATCH_TIME);
    while (Instant.now().isBefore(end)) {
      assertThat(inspector.active()).as("the node that serves old data").isEmpty();
      assertThat(client.acknowledged()).as("rows written to old data").hasSize(before);
      TimeUnit.SECONDS.sleep(5);
    }
  }

  /// Waits for writes to resume and for the cluster to become healthy, then checks every row.
  ///
  /// @param repaired when the operator finished the corrective action
  void awaitRecovery(String name, ClientRun client, Instant repaired) throws Exception {
    assertHealthyWithAllRows(awaitWritesResumed(name, client, repaired), client, repaired);
  }

  /// Waits until the client can write again, and reports how long that took.
  String awaitWritesResumed(String name, ClientRun client, Instant repaired) throws Exception {
    await("the client writes again", LONG, () -> client.servedSince(repaired).isPresent());
    Duration served = Duration.between(repaired, client.servedSince(repaired).orElseThrow());
    String said = "%s: served %d s after".formatted(name, served.toSeconds());
    log("measured: " + said);
    return said;
  }

  void assertHealthyWithAllRows(String name, ClientRun client, Instant repaired) throws Exception {
    inspector.awaitHealthy(LONG);
    String whole = since(repaired);
    client.close();
    inspector.assertNothingIsLost(client);
    succeeds("switchover", "--wait", "5m");
    inspector.assertNothingIsLost(client);
    inspector.sql("DROP TABLE client_rows");
    inspector.awaitHealthy(LONG);
    log(
        "measured: %s, healthy after %s; nothing served for %.1f s at most"
            .formatted(name, whole, client.longestGapMillis() / 1000.0));
  }
}
