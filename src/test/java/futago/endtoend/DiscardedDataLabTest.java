package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.TwoHosts.peerOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests split-brain recovery: the operator discards one node's writes, and all other writes
/// survive.
class DiscardedDataLabTest extends DoubleFailure {
  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.UNPROTECTED);

  DiscardedDataLabTest() {
    super(LAB);
  }

  @Test
  @Order(1)
  void theNodeWithTheLatestDataIsPermanentlyLost() throws Exception {
    String gone = inspector.active();
    String left = peerOf(gone);
    try (ClientRun client = startWriting(1)) {
      writeWithoutReplication(client, 5);
      cluster.lab().powerOff(gone);
      assertNoNodeIsActive(client);
      Instant decided = Instant.now();
      succeeds("serve-old-data", "--on", left);
      awaitWritesResumed("serve-old-data", client, decided);
      // The node that was presumed destroyed comes back.
      restoreReplication(left);
      cluster.lab().powerOn(gone);
      discardChangesOf(gone, client, decided);
    }
  }

  @Test
  @Order(2)
  void aNodeThatBootsAloneCanBeForcedToServe() throws Exception {
    String gone = inspector.active();
    String left = peerOf(gone);
    try (ClientRun client = startWriting(1)) {
      cluster.lab().powerOff(left);
      // DRBD detects a split brain only if the active node has written without its peer.
      Instant alone = Instant.now();
      await("rows on one node", LONG, () -> client.acknowledgedSince(alone).size() >= 5);
      cluster.lab().powerOff(gone);
      cluster.lab().powerOn(left);
      assertNoNodeIsActive(client);
      Instant decided = Instant.now();
      succeeds("serve-old-data", "--on", left);
      awaitWritesResumed("one of two is back; serve-old-data", client, decided);
      cluster.lab().powerOn(gone);
      discardChangesOf(gone, client, decided);
    }
  }

  @Test
  @Order(3)
  void theOnlyLinkIsCutCompletely() throws Exception {
    String kept = inspector.active();
    ClientRun client = causeSplitBrain();

    cluster.lab().links().partition(false, false);

    assertRepairKeeps(kept, client);
  }

  @Test
  @Order(4)
  void bothNodesLosePowerDuringASplitBrain() throws Exception {
    String kept = inspector.active();
    ClientRun client = causeSplitBrain();

    cluster.lab().powerOff(kept);
    cluster.lab().powerOff(peerOf(kept));
    cluster.lab().links().partition(false, false);
    cluster.lab().powerOn(kept);
    cluster.lab().powerOn(peerOf(kept));

    assertRepairKeeps(kept, client);
  }

  /// Partitions the nodes and writes on each.
  ///
  /// @return a client that stopped before the partition, so that all its rows must survive
  private ClientRun causeSplitBrain() throws Exception {
    ClientRun client = startWriting(5);
    client.close();
    cluster.lab().links().partition(true, true);
    for (String node : List.of("alice", "bob")) {
      String write =
          "cd /; runuser -u postgres -- psql -X -d app -c \"CREATE TABLE side AS SELECT '%s' AS node\""
              .formatted(node);
      await(node + " writes", LONG, () -> cluster.on(node, write).equals("SELECT 1"));
    }
    return client;
  }

  private void assertRepairKeeps(String node, ClientRun client) throws Exception {
    discardChangesOf(peerOf(node), client, Instant.EPOCH);
    assertThat(inspector.sql("SELECT node FROM side")).isEqualTo(node);
    inspector.sql("DROP TABLE side");
  }
}
