package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Builds the recommended cluster on disks that are too large to be copied, and that hold different
/// random bytes. It needs 40 GB of free space.
@Tag("lifecycle")
class LargeDiskLabTest {
  private static final int SMALLEST_LARGE_GIB = 17;
  private static final int HUNDRED_GIGABYTES_IN_GIB = 93;
  private static final int TWO_TERABYTES_IN_GIB = 1862;
  private static final Duration LONG = Duration.ofMinutes(30);
  private static final List<String> NODES = List.of("alice", "bob");
  private static final String MOUNT = "/mnt/pgsql-data";

  private LabCluster cluster;
  private Lab lab;
  private LabMachines machines;
  private LabInspector inspector;
  private Path spec;

  @AfterEach
  void stopTheLab() throws Exception {
    if (LabCluster.REUSED.isEmpty()) {
      cluster.keepEvidence();
      lab.down(false);
    }
  }

  @Test
  void disksThatCannotZeroThemselvesStayEqualThroughAPowerCut() throws Exception {
    start(SMALLEST_LARGE_GIB, SMALLEST_LARGE_GIB, false);
    machines.run(
        "alice", "systemd-run --unit hold flock /run/futago-storage-extend.lock sleep infinity");
    machines.run(
        "bob", "systemd-run --unit hold flock /run/futago-storage-extend.lock sleep infinity");
    build();
    assertThat(succeeds("status")).contains("All is well", "still growing to 17");
    assertDisksAreEqual();

    LabMachines.inParallel(NODES, node -> machines.run(node, "systemctl stop hold"));
    LabCluster.await("the file system has grown", LONG, () -> sizeGib("alice") > 2);
    assertThat(isGrowing("alice")).isTrue();
    lab.powerOff("alice");
    LabCluster.await("bob is active", LONG, () -> sizeGib("bob") > 2);
    lab.powerOn("alice");
    inspector.awaitHealthy(LONG);
    LabCluster.await("the file system is complete", LONG, () -> !isGrowing("bob"));

    assertThat(sizeGib("bob")).isGreaterThanOrEqualTo(SMALLEST_LARGE_GIB - 1);
    assertThat(inspector.sqlIn("app", "SELECT sum(n) FROM t")).isEqualTo("5000050000");
    assertDisksAreEqual();
  }

  @Test
  void disksThatZeroThemselvesStayEqualThroughATrim() throws Exception {
    start(SMALLEST_LARGE_GIB, SMALLEST_LARGE_GIB, true);
    build();
    LabCluster.await("the file system is complete", LONG, () -> !isGrowing("alice"));

    inspector.sqlIn("app", "DROP TABLE t; CHECKPOINT");
    machines.run("alice", "sync && fstrim " + MOUNT);

    assertDisksAreEqual();
  }

  @Test
  void aFullResynchronizationSendsOnlyWhatIsNotZero() throws Exception {
    start(HUNDRED_GIGABYTES_IN_GIB, 1, true);
    build();
    LabCluster.await("the file system is complete", LONG, () -> !isGrowing("alice"));
    inspector.sqlIn(
        "app",
        "CREATE TABLE filler AS SELECT repeat(md5(n::text), 30) FROM generate_series(1, 1000000) n;"
            + " CHECKPOINT");
    machines.run(
        "bob",
        "for gib in $(seq 40 4 90); do dd if=/dev/urandom of=/dev/mapper/data bs=1M count=3"
            + " seek=$((gib * 1024 + 500)) oflag=direct status=none; done");
    long before = receivedKib("bob");

    machines.run("bob", "drbdadm invalidate pgsql && sleep 2 && systemctl start futago-reserve");
    LabCluster.await(
        "the disks are synchronized",
        LONG,
        () -> machines.run("bob", "cat /proc/drbd").contains("UpToDate/UpToDate"));

    long receivedMib = (receivedKib("bob") - before) >> 10;
    LabCluster.log("received " + receivedMib + " MiB");
    assertThat(receivedMib).isBetween(900L, HUNDRED_GIGABYTES_IN_GIB * 1024L / 5);
    machines.run(
        "bob",
        "for gib in $(seq 40 4 90); do dd if=/dev/mapper/data bs=1M count=3 iflag=direct"
            + " status=none skip=$((gib * 1024 + 500)) | cmp -n 3M - /dev/zero || exit; done");
    machines.awaitOn(
        "bob", "has its usual options", "[ -z \"$(drbdadm --dry-run adjust pgsql)\" ]");
    inspector.awaitHealthy(LONG);
    succeeds("switchover", "--yes");
    assertThat(inspector.sqlIn("app", "SELECT count(*) FROM filler")).isEqualTo("1000000");
  }

  @Test
  void twoTerabytesAreProtectedWhenTheBuildEnds() throws Exception {
    start(TWO_TERABYTES_IN_GIB, 1, true);
    build();
    assertThat(succeeds("status")).contains("All is well");

    LabCluster.await("the file system is complete", LONG, () -> !isGrowing("alice"));

    assertThat(sizeGib("alice")).isGreaterThan(1800);
    succeeds("switchover", "--yes");
    assertThat(inspector.sqlIn("app", "SELECT sum(n) FROM t")).isEqualTo("5000050000");
  }

  private void start(int gib, int randomGib, boolean zeroesItself) throws Exception {
    cluster = new LabCluster("large", (gib + gib / 10 + 1) * 1024);
    lab = cluster.lab();
    lab.down(false);
    lab.up();
    machines = new LabMachines(lab);
    inspector = new LabInspector(cluster);
    var json =
        (ObjectNode)
            JsonMapper.shared().readTree(lab.addServices().resolveSibling("recommended.json"));
    json.withObject("/drbd").putObject("disk").put("device", "/dev/mapper/data");
    spec = Files.writeString(lab.files().directory().resolve("large.json"), json.toString());
    LabMachines.inParallel(
        NODES,
        node ->
            machines.runScript(
                node, "used-disk.sh", "" + gib, "" + randomGib, Boolean.toString(zeroesItself)));
  }

  private void build() throws Exception {
    assertThat(succeeds("apply", "--yes")).contains("can fail over from the start");
    inspector.awaitHealthy(LONG);
    inspector.sqlIn("app", "CREATE TABLE t AS SELECT generate_series(1, 100000) AS n");
  }

  private void assertDisksAreEqual() throws Exception {
    succeeds("verify-disks", "--yes");
    assertThat(machines.run("alice", "cat /proc/drbd")).contains("UpToDate/UpToDate", "oos:0");
  }

  private long receivedKib(String node) throws Exception {
    return Long.parseLong(machines.run(node, "grep -oP ' nr:\\K[0-9]+' /proc/drbd"));
  }

  /// The size of the data file system, or 0 if that node has not mounted it.
  private long sizeGib(String node) throws Exception {
    String command =
        "mountpoint -q %1$s && echo $(($(stat -f -c '%%b * %%S' %1$s) >> 30)) || echo 0"
            .formatted(MOUNT);
    return Long.parseLong(cluster.on(node, command));
  }

  private boolean isGrowing(String node) throws Exception {
    return machines
        .run(node, "mountpoint -q %1$s && ls %1$s".formatted(MOUNT))
        .contains("futago-growing");
  }

  private String succeeds(String command, String... more) throws Exception {
    LabCluster.Result result =
        cluster.futagoWith(RecommendedCluster.SECRETS, LabCluster.words(command, spec, more));
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }
}
