package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A full, a corrupt and a replaced data disk on real machines, while a client writes through the
/// virtual IP.
@Tag("faults")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class StorageLabTest {
  @RegisterExtension static final FaultLab LAB = new FaultLab();

  private static final Duration LONG = Duration.ofMinutes(10);
  private static final String MOUNT = "/mnt/pgsql-data";
  private static final String BACKING_DISK = "$(drbdadm sh-ll-dev pgsql)";

  private static LabCluster cluster;
  private static LabInspector inspector;
  private static ClientRun client;

  @BeforeAll
  static void startClient() throws Exception {
    cluster = LAB.cluster();
    inspector = new LabInspector(cluster);
    inspector.sql("DROP TABLE IF EXISTS client_rows, ballast, precious");
    client = cluster.startClient();
    awaitWritesResumed();
  }

  @AfterAll
  static void stopClient() throws Exception {
    if (client != null) {
      client.close();
    }
  }

  @Test
  @Order(1)
  void aFullDiskIsRecoverable() throws Exception {
    await("the reserve exists", LONG, () -> status().contains("reserve space is in place"));
    inspector.sql("CREATE TABLE ballast AS SELECT generate_series(1, 100000) AS n");
    fillDisk();
    // This needs more WAL than there is space for, so PostgreSQL crashes.
    assertThatThrownBy(
            () -> inspector.sql("INSERT INTO ballast SELECT generate_series(1, 5000000)"))
        .isInstanceOf(AssertionError.class);
    await("status names the command", LONG, () -> status().contains("futago make-room"));

    assertThat(succeeds("make-room", "--yes"))
        .contains("Released the reserve file", "public.ballast in database app");
    awaitWritesResumed();
    assertThat(status()).contains("The reserve space has been released");

    inspector.sql("DROP TABLE ballast");
    cluster.runOrFail(inspector.active(), "rm " + MOUNT + "/filler");
    await("the reserve is restored", LONG, () -> status().contains("reserve space is in place"));
    inspector.awaitHealthy(LONG);
  }

  @Test
  @Order(2)
  void corruptionOnTheActiveNodeIsRepairedFromTheStandby() throws Exception {
    assertThat(inspector.sql("SHOW data_checksums")).isEqualTo("on");
    String damaged = inspector.active();
    String file = createPreciousTable();
    corrupt(damaged, file, 1, "/dev/urandom");
    corrupt(damaged, file, 2, "/dev/zero");

    LabCluster.Result refused = repair(TwoHosts.peerOf(damaged));
    assertThat(refused.status()).as(refused.output()).isEqualTo(3);
    assertThat(refused.output())
        .contains("The copy on the active node " + damaged + " is damaged", "checksum errors: 2 (");
    assertThat(status()).contains("differences between the two disks");
    assertThat(futago("standby", TwoHosts.peerOf(damaged), "--yes").status()).isEqualTo(3);

    LabCluster.Result unconfirmed = futago("switchover", "--yes");
    assertThat(unconfirmed.status()).as(unconfirmed.output()).isEqualTo(3);
    Matcher amount = Pattern.compile("--confirm (\\d+)").matcher(unconfirmed.output());
    assertThat(amount.find()).as(unconfirmed.output()).isTrue();
    succeeds("switchover", "--yes", "--confirm", amount.group(1));
    LabCluster.Result repaired = repair(damaged);
    assertThat(repaired.status()).as(repaired.output()).isZero();
    assertThat(repaired.output()).contains("Saved the blocks of " + damaged);

    succeeds("switchover", "--yes", "--to", damaged);
    assertThat(inspector.sql("SELECT sum(n) FROM precious")).isEqualTo("500500");
    awaitWritesResumed();
  }

  @Test
  @Order(3)
  void damageThatDrbdHasCopiedIsStillReported() throws Exception {
    String active = inspector.active();
    corrupt(active, createPreciousTable(), 1, "/dev/urandom");
    // Delete the last result so that the nightly verification service runs again and finds the
    // damage.
    cluster.runOrFail(active, "rm " + MOUNT + "/futago-verification");
    cluster.runOrFail(active, "systemctl start futago-verify.service");
    assertThat(status()).contains("differences between the two disks");

    cluster.runOrFail(active, "drbdadm disconnect pgsql; drbdadm connect pgsql; true");
    inspector.awaitHealthy(LONG);
    LabCluster.Result copied = futago("verify-disks");
    assertThat(copied.status()).as(copied.output()).isEqualTo(1);
    assertThat(copied.output()).contains("has copied the damaged blocks");

    inspector.sql("DROP TABLE precious");
    assertThat(futago("verify-disks").output()).contains("The two disks are identical.");
  }

  @Test
  @Order(4)
  void applyFillsABlankReplacementDisk() throws Exception {
    String standby = TwoHosts.peerOf(inspector.active());
    cluster.runOrFail(standby, "drbdadm detach pgsql");
    // The kernel releases the disk in the background. Until then, wipefs finds it busy.
    String wipe = "wipefs -a " + BACKING_DISK + " && echo wiped";
    await("the disk is wiped", LONG, () -> cluster.on(standby, wipe).endsWith("wiped"));
    cluster.runOrFail(
        standby, "dd if=/dev/zero of=" + BACKING_DISK + " bs=1M count=64 oflag=direct");
    assertThat(status()).contains("The data disk of " + standby + " has failed");

    String started = inspector.sql("SELECT pg_postmaster_start_time()");
    succeeds("apply", "--yes", "--until", "drbd");
    inspector.awaitHealthy(LONG);
    assertThat(inspector.sql("SELECT pg_postmaster_start_time()")).isEqualTo(started);

    succeeds("switchover", "--yes", "--to", standby);
    awaitWritesResumed();
  }

  private static void fillDisk() throws Exception {
    cluster.runOrFail(
        inspector.active(),
        "cd %s && fallocate -l $(($(stat -f -c '%%a * %%S' .) - 1048576)) filler".formatted(MOUNT));
  }

  /// Returns the table's file.
  private static String createPreciousTable() throws Exception {
    inspector.sql("DROP TABLE IF EXISTS precious");
    inspector.sql("CREATE TABLE precious AS SELECT generate_series(1, 1000) AS n");
    inspector.sql("VACUUM FREEZE precious");
    inspector.sql("CHECKPOINT");
    return inspector.sql("SELECT pg_relation_filepath(tableoid) FROM precious LIMIT 1");
  }

  /// Overwrites one of a file's 4 KiB blocks, which is half a page, on the disk under DRBD.
  private static void corrupt(String node, String file, int block, String source) throws Exception {
    cluster.runOrFail(
        node,
        """
        block=$(filefrag -sv -b4096 %s/data/%s | awk -F '[:. ]+' '$2 == "0" { print $5; exit }') &&
        dd if=%s of=%s bs=4096 seek=$((block + %d)) count=1 iflag=fullblock oflag=direct
        """
            .formatted(MOUNT, file, source, BACKING_DISK, block));
  }

  private static LabCluster.Result repair(String standby) throws Exception {
    return futago("verify-disks", "--repair", "--confirm", standby);
  }

  private static LabCluster.Result futago(String command, String... options) throws Exception {
    return cluster.futago(LabCluster.words(command, LAB.spec(), options));
  }

  private static String succeeds(String command, String... options) throws Exception {
    LabCluster.Result result = futago(command, options);
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  private static String status() throws Exception {
    return succeeds("status");
  }

  private static void awaitWritesResumed() throws Exception {
    Instant now = Instant.now();
    await("the client writes", LONG, () -> client.servedSince(now).isPresent());
    inspector.assertNothingIsLost(client);
  }
}
