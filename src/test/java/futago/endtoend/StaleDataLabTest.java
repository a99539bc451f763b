package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.TwoHosts.peerOf;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Verifies that a node with stale data never becomes active and never overwrites the latest data.
class StaleDataLabTest extends DoubleFailure {
  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.UNPROTECTED);

  StaleDataLabTest() {
    super(LAB);
  }

  @Test
  @Order(1)
  void aShortCutWithoutAClient() throws Exception {
    ClientRun client = startWriting(5);
    client.close();
    cutReplication();
    await("DRBD's handler forbids the takeover", LONG, this::hasFenceConstraint);
    TimeUnit.SECONDS.sleep(5);
    Instant repaired = Instant.now();
    restoreReplication();
    assertHealthyWithAllRows("a cut of 5 s without a client", client, repaired);
  }

  @Test
  @Order(2)
  void replicationIsCutThenTheActiveNodeLosesPower() throws Exception {
    String active = inspector.active();
    try (ClientRun client = startWriting(1)) {
      writeWithoutReplication(client, 5);
      cluster.lab().powerOff(active);
      assertNoNodeIsActive(client);
      Instant repaired = Instant.now();
      restoreReplication(peerOf(active));
      cluster.lab().powerOn(active);
      awaitRecovery("replication cut, then the active node's power", client, repaired);
    }
  }

  @Test
  @Order(3)
  void bothLosePowerAndTheStaleNodeBootsFirst() throws Exception {
    String active = inspector.active();
    try (ClientRun client = startWriting(1)) {
      writeWithoutReplication(client, 5);
      cluster.lab().powerOff(peerOf(active));
      cluster.lab().powerOff(active);
      cluster.lab().powerOn(peerOf(active));
      assertNoNodeIsActive(client);
      Instant repaired = Instant.now();
      cluster.lab().powerOn(active);
      awaitRecovery("replication cut, both off, the old one on first", client, repaired);
    }
  }

  @Test
  @Order(4)
  void theActiveNodeLosesPowerDuringAResync() throws Exception {
    String active = inspector.active();
    try (ClientRun client = startWriting(1)) {
      writeWithoutReplication(client, 1);
      cluster.runOrFail(
          active, "dd if=/dev/urandom of=/mnt/pgsql-data/much bs=1M count=64 conv=fsync");
      cluster.runOnBothOrFail("drbdadm disk-options --resync-rate=500k pgsql");
      restoreReplication();
      await("the other one catches up", LONG, () -> drbd(active).contains("cs:SyncSource"));
      cluster.lab().powerOff(active);
      assertNoNodeIsActive(client);
      Instant repaired = Instant.now();
      cluster.lab().powerOn(active);
      cluster.runOrFail(peerOf(active), "drbdadm adjust pgsql");
      awaitRecovery(
          "the active node's power in the midst of a resynchronisation", client, repaired);
      cluster.runOrFail(inspector.active(), "rm /mnt/pgsql-data/much");
    }
  }

  @Test
  @Order(5)
  void removeAndApplyAfterTheSecondNodeWasActive() throws Exception {
    serveOnTheSecondNode();
    try (ClientRun client = startWriting(5)) {
      succeeds("remove", "--yes");
      Instant repaired = Instant.now();
      succeeds("apply");
      awaitRecovery("the second node served; remove, apply", client, repaired);
    }
  }

  @Test
  @Order(6)
  void removeWhileReplicationIsCutThenApply() throws Exception {
    serveOnTheSecondNode();
    try (ClientRun client = startWriting(1)) {
      writeWithoutReplication(client, 3);
      succeeds("remove", "--yes");
      Instant repaired = Instant.now();
      restoreReplication();
      succeeds("apply");
      awaitRecovery("replication cut, the second node served; remove, apply", client, repaired);
    }
  }

  @Test
  @Order(7)
  void applyWhileTheFirstNodeIsTheStandby() throws Exception {
    serveOnTheSecondNode();
    try (ClientRun client = startWriting(1)) {
      succeeds("standby", "alice");
      await("alice stands by", LONG, () -> !drbd("alice").contains("cs:"));
      int before = client.acknowledged().size();
      await("rows that alice misses", LONG, () -> client.acknowledged().size() > before + 5);
      succeeds("apply");
      Instant repaired = Instant.now();
      succeeds("online", "alice");
      awaitRecovery("apply while the first node stands by", client, repaired);
    }
  }

  @Test
  @Order(8)
  void theFirstNodesDiskIsReplacedByABlankOne() throws Exception {
    serveOnTheSecondNode();
    try (ClientRun client = startWriting(5)) {
      cluster.lab().powerOff("alice");
      Path disk = cluster.lab().files().directory().resolve("alice-data.raw");
      long size = Files.size(disk);
      Files.delete(disk);
      try (var blank = new RandomAccessFile(disk.toFile(), "rw")) {
        blank.setLength(size);
      }
      cluster.lab().powerOn("alice");
      Instant repaired = Instant.now();
      succeeds("apply");
      awaitRecovery("the first node's disk is blank; apply", client, repaired);
    }
  }
}
