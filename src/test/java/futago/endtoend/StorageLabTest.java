package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/// A full, a corrupt and a replaced data disk on real machines, while a client writes through the
/// virtual IP. `-Dfutago.lab.name=NAME` uses a lab that is up, and leaves it up.
@Tag("lab")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class StorageLabTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Optional<String> GIVEN =
      Optional.ofNullable(System.getProperty("futago.lab.name"));
  private static final String MOUNT = "/mnt/pgsql-data";
  private static final String BACKING_DISK = "$(drbdadm sh-ll-dev pgsql)";

  private static LabCluster cluster;
  private static LabLooks looks;
  private static ClientRun client;

  @BeforeAll
  static void aClientWrites() throws Exception {
    cluster = new LabCluster(GIVEN.orElse("disks"));
    looks = new LabLooks(cluster);
    if (GIVEN.isEmpty()) {
      cluster.lab().down(false);
      cluster.lab().up();
      cluster.succeeds("apply", "--yes", "--accept-host-keys");
    }
    looks.sql("DROP TABLE IF EXISTS client_rows, ballast, precious");
    client = cluster.startClient();
    clientWritesAgain();
  }

  @AfterAll
  static void labIsDown() throws Exception {
    if (client != null) {
      client.close();
    }
    if (GIVEN.isEmpty()) {
      cluster.lab().down(false);
    }
  }

  @Test
  @Order(1)
  void aFullDiskHasAWayOut() throws Exception {
    await("the reserve exists", LONG, () -> status().contains("reserve space is in place"));
    looks.sql("CREATE TABLE ballast AS SELECT generate_series(1, 100000) AS n");
    fillDisk();
    // This needs more WAL than there is space for, so PostgreSQL crashes.
    looks.sql("INSERT INTO ballast SELECT generate_series(1, 5000000)");
    await("status names the command", LONG, () -> status().contains("futago make-room"));

    assertThat(cluster.succeeds("make-room", "--yes").output())
        .contains("Released the reserve file", "public.ballast in database app");
    clientWritesAgain();
    assertThat(status()).contains("The reserve space is released");

    looks.sql("DROP TABLE ballast");
    cluster.mustOn(looks.active(), "rm " + MOUNT + "/filler");
    await("the reserve is restored", LONG, () -> status().contains("reserve space is in place"));
    looks.awaitWhole(LONG);
  }

  @Test
  @Order(2)
  void corruptionOnTheActiveNodeIsRepairedFromTheStandby() throws Exception {
    assertThat(looks.sql("SHOW data_checksums")).isEqualTo("on");
    looks.sql("CREATE TABLE precious AS SELECT generate_series(1, 1000) AS n");
    looks.sql("VACUUM FREEZE precious");
    looks.sql("CHECKPOINT");
    String damaged = looks.active();
    corrupt(damaged, looks.sql("SELECT pg_relation_filepath(tableoid) FROM precious LIMIT 1"));

    LabCluster.Result refused = repair(TwoHosts.peerOf(damaged));
    assertThat(refused.status()).as(refused.output()).isEqualTo(3);
    assertThat(refused.output()).contains("The copy on the active node " + damaged + " is damaged");
    assertThat(status()).contains("differ between the two disks");

    cluster.succeeds("switchover", "--yes");
    LabCluster.Result repaired = repair(damaged);
    assertThat(repaired.status()).as(repaired.output()).isZero();
    assertThat(repaired.output()).contains("Saved the blocks of " + damaged);

    cluster.succeeds("switchover", "--yes", "--to", damaged);
    assertThat(looks.sql("SELECT sum(n) FROM precious")).isEqualTo("500500");
    clientWritesAgain();
  }

  @Test
  @Order(3)
  void applyFillsABlankReplacementDisk() throws Exception {
    String standby = TwoHosts.peerOf(looks.active());
    cluster.mustOn(standby, "drbdadm detach pgsql && wipefs -a " + BACKING_DISK);
    cluster.mustOn(standby, "dd if=/dev/zero of=" + BACKING_DISK + " bs=1M count=64 oflag=direct");
    assertThat(status()).contains("The data disk of " + standby + " has failed");

    String started = looks.sql("SELECT pg_postmaster_start_time()");
    cluster.succeeds("apply", "--yes", "--until", "drbd");
    looks.awaitWhole(LONG);
    assertThat(looks.sql("SELECT pg_postmaster_start_time()")).isEqualTo(started);

    cluster.succeeds("switchover", "--yes", "--to", standby);
    clientWritesAgain();
  }

  private static void fillDisk() throws Exception {
    cluster.mustOn(
        looks.active(),
        "cd %s && fallocate -l $(($(stat -f -c '%%a * %%S' .) - 1048576)) filler".formatted(MOUNT));
  }

  /// Overwrites the second half of a table's first page on the disk under DRBD.
  private static void corrupt(String node, String file) throws Exception {
    cluster.mustOn(
        node,
        """
        block=$(filefrag -sv -b4096 %s/data/%s | awk -F '[:. ]+' '$2 == "0" { print $5; exit }') &&
        dd if=/dev/urandom of=%s bs=4096 seek=$((block + 1)) count=1 iflag=fullblock oflag=direct
        """
            .formatted(MOUNT, file, BACKING_DISK));
  }

  private static LabCluster.Result repair(String standby) throws Exception {
    return cluster.futago(
        LabCluster.words("verify-disks", cluster.spec(), "--repair", "--overwrite", standby));
  }

  private static String status() throws Exception {
    return cluster.succeeds("status").output();
  }

  private static void clientWritesAgain() throws Exception {
    Instant now = Instant.now();
    await("the client writes", LONG, () -> client.servedSince(now).isPresent());
    looks.nothingIsLost(client);
  }
}
