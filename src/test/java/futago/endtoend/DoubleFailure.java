package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.say;
import static futago.endtoend.LabCluster.since;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/// Base class for double-failure tests on two real nodes. A client writes through the virtual IP
/// throughout. At the end, every acknowledged row must exist on one node and, after a switchover,
/// on the other. Each test prints its timings, and starts and ends with a healthy cluster.
@Tag("safety")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith({StopAtFirstFailure.class, SafetyLab.class})
abstract class DoubleFailure {
  static LabCluster cluster;
  static LabLooks looks;

  /// How long to watch for an unwanted failover. A permitted failover was measured at 30 s.
  static final Duration TEMPTED = Duration.ofSeconds(100);

  static final Duration LONG = Duration.ofMinutes(10);

  @BeforeAll
  static void theLabIsUp() {
    cluster = SafetyLab.cluster();
    looks = new LabLooks(cluster);
  }

  /// Resolves a split brain by discarding the given node's changes, and asserts that the peer's
  /// rows all survive.
  static void givesUp(String node, ClientRun client, Instant since) throws Exception {
    await(
        "DRBD refuses to connect",
        LONG,
        () -> (drbd(node) + drbd(TwoHosts.peerOf(node))).contains("cs:StandAlone"));
    Instant cured = Instant.now();
    succeeds("repair", "--discard", node, "--wait", "5m");
    looks.awaitWhole(LONG);
    say("measured: repair, whole after " + since(cured));
    client.close();
    looks.nothingIsLost(client, since);
    succeeds("switchover", "--wait", "5m");
    looks.nothingIsLost(client, since);
    looks.sql("DROP TABLE client_rows");
    looks.awaitWhole(LONG);
  }

  static void succeeds(String command, String... more) throws Exception {
    cluster.succeeds(command, more);
  }

  static void serveOnTheSecondNode() throws Exception {
    if (!looks.active().equals("bob")) {
      succeeds("switchover", "--to", "bob", "--wait", "5m");
    }
  }

  /// Starts a client and waits until it has written the given number of rows.
  static ClientRun writing(int rows) throws Exception {
    ClientRun client = cluster.startClient();
    await("the client writes", LONG, () -> client.acknowledged().size() >= rows);
    return client;
  }

  /// Blocks only DRBD's port and waits until the active node has that many unreplicated rows.
  static void writesAlone(ClientRun client, int rows) throws Exception {
    cut();
    await("DRBD's handler forbids the takeover", LONG, DoubleFailure::isForbidden);
    int before = client.acknowledged().size();
    await("rows on one node", LONG, () -> client.acknowledged().size() >= before + rows);
  }

  static void cut() throws Exception {
    cluster.mustOnBoth(Drops.begin("ip_proto tcp dst_port 7788", "ip_proto tcp src_port 7788"));
  }

  static void mend() throws Exception {
    cluster.mustOnBoth(Drops.END);
  }

  static void mend(String node) throws Exception {
    cluster.mustOn(node, Drops.END);
  }

  static boolean isForbidden() throws Exception {
    return cluster
        .on(looks.active(), "cibadmin --query --scope constraints")
        .contains("drbd-fence-by-handler-pgsql-ms_drbd");
  }

  static String drbd(String node) throws Exception {
    return cluster.ifUp(node, "cat /proc/drbd");
  }

  /// Asserts that no node becomes active for longer than a failover would take.
  static void nobodyServes(ClientRun client) throws Exception {
    int before = client.acknowledged().size();
    Instant end = Instant.now().plus(TEMPTED);
    while (Instant.now().isBefore(end)) {
      assertThat(looks.active()).as("the node that serves old data").isEmpty();
      assertThat(client.acknowledged()).as("rows written to old data").hasSize(before);
      TimeUnit.SECONDS.sleep(5);
    }
  }

  /// Waits for writes to resume and for the cluster to become healthy, then checks every row.
  ///
  /// @param cured when the operator finished the corrective action
  static void servedAndWhole(String name, ClientRun client, Instant cured) throws Exception {
    wholeWithEveryRow(servedAgain(name, client, cured), client, cured);
  }

  /// Waits until the client can write again, and reports how long that took.
  static String servedAgain(String name, ClientRun client, Instant cured) throws Exception {
    await("the client writes again", LONG, () -> client.servedSince(cured).isPresent());
    Duration served = Duration.between(cured, client.servedSince(cured).orElseThrow());
    String said = "%s: served %d s after".formatted(name, served.toSeconds());
    say("measured: " + said);
    return said;
  }

  static void wholeWithEveryRow(String name, ClientRun client, Instant cured) throws Exception {
    looks.awaitWhole(LONG);
    String whole = since(cured);
    client.close();
    looks.nothingIsLost(client);
    succeeds("switchover", "--wait", "5m");
    looks.nothingIsLost(client);
    looks.sql("DROP TABLE client_rows");
    looks.awaitWhole(LONG);
    say(
        "measured: %s, whole after %s; nothing served for %.1f s at most"
            .formatted(name, whole, client.longestGapMillis() / 1000.0));
  }
}
