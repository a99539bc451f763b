package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import tools.jackson.databind.JsonNode;

/// An application that keeps writing to a [RecommendedCluster], and knows what its databases must
/// contain.
final class RunningApplication implements AutoCloseable {
  /// A fenced node is back and in sync after about a minute.
  static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(6);

  /// A failover in the lab takes up to 40 s, and an interrupted operation may add 30 s.
  private static final Duration LONGEST_FAILOVER = Duration.ofSeconds(70);

  /// Two seconds of writing, which [ClientRun#outageSince] needs after an outage, and some more.
  private static final int ROWS_AFTER_AN_OUTAGE = 15;

  private final RecommendedCluster cluster;
  private final List<String> rowHashes;
  private final ClientRun writer;
  private final Set<Long> givenUp = new TreeSet<>();

  private RunningApplication(RecommendedCluster cluster, List<String> rowHashes, ClientRun writer) {
    this.cluster = cluster;
    this.rowHashes = rowHashes;
    this.writer = writer;
  }

  /// Records the row hashes and starts writing.
  static RunningApplication start(RecommendedCluster cluster, LabCluster lab) throws Exception {
    ApplicationClient client = cluster.client();
    await("the database answers", RECOVERY_TIMEOUT, client::canConnect);
    client.query("app", "DROP TABLE IF EXISTS client_rows");
    List<String> rowHashes = client.rowHashes();
    assertThat(rowHashes).anyMatch(line -> line.startsWith("app.film_actor|"));
    assertThat(rowHashes).anyMatch(line -> line.startsWith("crm.contact|5000|"));
    return new RunningApplication(cluster, rowHashes, lab.startClient());
  }

  void awaitWrites() throws Exception {
    Instant now = Instant.now();
    await(
        "the application writes",
        RECOVERY_TIMEOUT,
        () -> writer.acknowledgedSince(now).size() > ROWS_AFTER_AN_OUTAGE);
  }

  /// Waits until the application writes, and returns its longest pause since that time.
  Duration longestPauseSince(Instant moment) throws Exception {
    awaitWrites();
    Duration pause = writer.outageSince(moment).orElse(Duration.ZERO);
    log("longest pause between two writes: %.1f s".formatted(pause.toMillis() / 1000.0));
    return pause;
  }

  /// Waits until the application writes, and returns how long after that time it first did.
  Duration timeToFirstWriteSince(Instant moment) throws Exception {
    awaitWrites();
    return Duration.between(moment, writer.servedSince(moment).orElseThrow());
  }

  /// Cuts a node's power, and asserts that the application writes again as after any failover.
  void assertFailoverAfterPowerCut(String node) throws Exception {
    cluster.cutPower(node);
    Duration outage = timeToFirstWriteSince(Instant.now());
    log("measured: the database served %d s after the cut".formatted(outage.toSeconds()));
    assertThat(outage).isLessThan(LONGEST_FAILOVER);
  }

  Set<Long> acknowledgedSince(Instant moment) throws IOException {
    return writer.acknowledgedSince(moment);
  }

  /// The owner gives up the rows that were acknowledged between that time and now.
  void acceptLossSince(Instant moment) throws IOException {
    givenUp.addAll(writer.acknowledgedSince(moment));
  }

  /// Asserts that the client finds every table unchanged, and every acknowledged row.
  void assertComplete(ApplicationClient client) throws Exception {
    // The writer keeps going, so its acknowledgments are read before the table.
    Set<Long> lost = new TreeSet<>(writer.acknowledged());
    int acknowledged = lost.size();
    assertThat(acknowledged).isPositive();
    lost.removeAll(client.writtenRows());
    lost.removeAll(givenUp);
    assertThat(lost).as("acknowledged rows that are missing").isEmpty();
    assertThat(client.rowHashes()).containsExactlyElementsOf(rowHashes);
    log("%d row hashes and %d written rows are intact".formatted(rowHashes.size(), acknowledged));
  }

  /// Waits until `status` reports full health, and asserts that the client agrees.
  void assertHealthyAndComplete() throws Exception {
    awaitWrites();
    // A cheap question first, because each `futago status` takes the nodes' CPU for seconds.
    awaitRedundancy();
    assertStatusAgrees(true);
  }

  /// Asserts that clients are served by the node that `status` names, and that no data is missing.
  ///
  /// @param healthy whether `status` must report full health, or must not
  void assertStatusAgrees(boolean healthy) throws Exception {
    var last = new AtomicReference<JsonNode>();
    try {
      await(
          "status agrees with the client",
          RECOVERY_TIMEOUT,
          () -> {
            last.set(cluster.status());
            JsonNode health = last.get().path("health");
            return health.path("clients").asString().equals("WRITABLE")
                && health.path("whole").asBoolean() == healthy;
          });
    } catch (AssertionError e) {
      throw new AssertionError("the last status: " + last.get().path("health"), e);
    }
    assertThat(last.get().path("groupOn").asString()).isEqualTo(cluster.client().servingHost());
    assertComplete(cluster.client());
  }

  /// Like [#assertHealthyAndComplete], without the cost of `futago status`.
  void assertRedundantAndComplete() throws Exception {
    awaitRedundancy();
    awaitWrites();
    assertComplete(cluster.client());
  }

  /// Waits until both disks are in sync, all links are up, and the standby may be promoted. The
  /// guard of 1.0.0, which has no record, reports a standby that the witness has not confirmed.
  void awaitRedundancy() throws Exception {
    String isRedundant =
        """
        grep -q ds:UpToDate/UpToDate /proc/drbd && record_is_settled &&
        ! corosync-cfgtool -s | grep -q disconnected &&
        ! corosync-quorumtool -s | grep -q '^ *0  *0  *Qdevice' &&
        ! grep -q '^witness unconfirmed' /run/futago-guard/status &&
        cib=$(cibadmin --query) && ! echo "$cib" | grep -q drbd-fence-by-handler &&
        [ "$(echo "$cib" | grep -c 'name="master-drbd" value="10000"')" = 2 ]
        """;
    for (String node : cluster.nodes()) {
      cluster
          .machines()
          .awaitOn(node, "is ready for a failover", WitnessRecord.withSettledCheck(isRedundant));
    }
  }

  @Override
  public void close() throws IOException {
    writer.close();
  }
}
