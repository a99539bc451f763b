package futago.endtoend;

import static futago.endtoend.LargeDisks.LONG;
import static futago.endtoend.LargeDisks.MOUNT;
import static futago.endtoend.LargeDisks.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Builds the recommended cluster on disks that are too large to be copied, and that hold different
/// random bytes. It needs 60 GB of free space.
@Tag("lifecycle")
class LargeDiskLabTest {
  private static final int SMALLEST_LARGE_GIB = 17;
  private static final int THREE_TEBIBYTES_IN_GIB = 3072;

  private LargeDisks disks;
  private LabMachines machines;

  @AfterEach
  void stopTheLab() throws Exception {
    machines.keepEvidence();
    disks.stop();
  }

  @Test
  void disksThatCannotZeroThemselvesStayEqualThroughAPowerCut() throws Exception {
    start(SMALLEST_LARGE_GIB, SMALLEST_LARGE_GIB, false);
    String holdGrowth =
        "systemd-run --unit hold flock /run/futago-storage-extend.lock sleep infinity";
    LabMachines.inParallel(NODES, node -> machines.run(node, holdGrowth));
    build();
    assertThat(disks.succeeds("status")).contains("All is well", "still growing to 17");
    assertDisksAreEqual();

    LabMachines.inParallel(NODES, node -> machines.run(node, "systemctl stop hold"));
    LabCluster.await("the file system has grown", LONG, () -> disks.sizeGib("alice") > 2);
    assertThat(disks.isGrowing("alice")).isTrue();
    disks.lab().powerOff("alice");
    LabCluster.await("bob is active", LONG, () -> disks.sizeGib("bob") > 2);
    disks.lab().powerOn("alice");
    disks.inspector().awaitHealthy(LONG);
    disks.awaitCompleteFileSystem("bob");

    assertThat(disks.sizeGib("bob")).isGreaterThanOrEqualTo(SMALLEST_LARGE_GIB - 1);
    assertRowsAreIntact();
    assertDisksAreEqual();
  }

  @Test
  void disksThatZeroThemselvesStayEqualThroughATrimAndAnInterruptedReplacement() throws Exception {
    start(SMALLEST_LARGE_GIB, SMALLEST_LARGE_GIB, true);
    build();
    disks.awaitCompleteFileSystem("alice");
    disks.inspector().sqlIn("app", "CREATE TABLE gone AS TABLE t; CHECKPOINT");
    disks.inspector().sqlIn("app", "DROP TABLE gone; CHECKPOINT");
    machines.run("alice", "sync && fstrim " + MOUNT);
    assertDisksAreEqual();

    disks.reinstall("bob");
    long sentBefore = disks.sentMib("alice");
    replaceBobUntilItsPowerFails();
    disks.lab().powerOn("bob");
    disks.succeeds("replace-node", "--confirm", "bob");

    assertThat(disks.sentMib("alice") - sentBefore).isLessThan(SMALLEST_LARGE_GIB * 1024L / 5);
    machines.awaitOn(
        "bob", "has its usual options", "[ -z \"$(drbdadm --dry-run adjust pgsql)\" ]");
    assertDisksAreEqual();
    disks.succeeds("switchover", "--yes", "--wait", "5m");
    assertRowsAreIntact();
  }

  /// The first file system has reserved descriptor blocks for only 2 TiB.
  @Test
  void threeTebibytesAreProtectedWhenTheBuildEnds() throws Exception {
    start(THREE_TEBIBYTES_IN_GIB, 1, true);
    build();
    assertThat(disks.succeeds("status")).contains("All is well");

    disks.awaitCompleteFileSystem("alice");

    assertThat(disks.sizeGib("alice")).isGreaterThan(3000);
    disks.succeeds("switchover", "--yes");
    assertRowsAreIntact();
  }

  private void start(int gib, int randomGib, boolean zeroesItself) throws Exception {
    disks = new LargeDisks(new LargeDisks.Disk(gib, randomGib, zeroesItself));
    machines = disks.machines();
  }

  private void build() throws Exception {
    assertThat(disks.succeeds("apply", "--yes")).contains("can fail over from the start");
    disks.inspector().awaitHealthy(LONG);
    disks.client().query("app", "CREATE TABLE t AS SELECT generate_series(1, 100000) AS n");
  }

  /// The power fails when about a third of the disk is copied.
  private void replaceBobUntilItsPowerFails() throws Exception {
    try (var thread = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<LabCluster.Result> run =
          thread.submit(() -> disks.futago("replace-node", "--confirm", "bob"));
      machines.awaitOn("bob", "is partly copied", "grep -qs \"sync'ed: [3-8][0-9]\" /proc/drbd");
      disks.lab().powerOff("bob");
      assertThat(run.get().status()).as(run.get().output()).isNotZero();
    }
  }

  private void assertRowsAreIntact() throws Exception {
    assertThat(disks.client().query("app", "SELECT sum(n) FROM t")).isEqualTo("5000050000");
  }

  /// At the default rate, each comparison would take seven minutes.
  private void assertDisksAreEqual() throws Exception {
    machines.run("alice", "drbdadm disk-options --resync-rate=150M pgsql");
    disks.succeeds("verify-disks", "--yes");
    assertThat(machines.run("alice", "cat /proc/drbd")).contains("UpToDate/UpToDate", "oos:0");
  }
}
