package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests backups of a real cluster through the CLI while a client writes. Every test starts and
/// ends with a healthy cluster and valid backups.
@Tag("backups")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(StopAtFirstFailure.class)
class BackupLabTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final String ORDERS =
      "SELECT count(*), md5(string_agg(o::text, $$,$$ ORDER BY n)) FROM orders o";

  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.BACKUPS);

  private static LabCluster cluster;
  private static LabInspector inspector;
  private static LabNas nas;
  private Optional<ClientRun> client = Optional.empty();

  @BeforeAll
  static void startLab() throws Exception {
    cluster = LAB.cluster();
    inspector = new LabInspector(cluster);
    nas = new LabNas(cluster);
  }

  @AfterEach
  void stopClient() throws Exception {
    if (client.isPresent()) {
      client.get().close();
      log("the client waited " + client.get().longestGapMillis() + " ms at most");
    }
  }

  @Test
  @Order(2)
  void aDroppedTableIsRestored() throws Exception {
    ClientRun writer = startWriting();
    String rows = orders();
    String before = recoveryTarget();
    inspector.sql("UPDATE orders SET what = NULL");
    inspector.sql("DROP TABLE orders");
    assertThat(
            nas.futago(0, "restore", "--to", before, "--table", "orders", "--table", "client_rows"))
        .contains("Restored as public.orders.", "Restored as public.client_rows_2");
    assertThat(inspector.sql(ORDERS)).isEqualTo(rows);
    inspector.assertNothingIsLost(writer);
  }

  @Test
  @Order(3)
  void theDrillDetectsACorruptBackup() throws Exception {
    nas.futago(0, "backup", "--full");
    nas.run(
        "cd \"$(ls -d %s/backup/pgha/*F | tail -n 1)\" && printf damaged | dd of=bundle/1 bs=1 seek=200000 conv=notrunc"
            .formatted(LabNas.DIRECTORY));
    assertThat(nas.futago(1, "drill", "restore")).contains("the backup is damaged");
    assertReported("the backup is damaged");
    assertThat(nas.futago(0, "backup")).containsPattern("Created backup \\S+F\\.");
    cluster.runOrFail(TwoHosts.peerOf(inspector.active()), LabNas.RUN_SCHEDULED_DRILL);
    nas.futago(0, "backups");
  }

  @Test
  @Order(4)
  void allDatabasesAreRestored() throws Exception {
    String rows = orders();
    String before = recoveryTarget();
    inspector.sql("DELETE FROM orders");
    nas.futago(3, "restore", "--to", before, "--everything");
    assertThat(nas.futago(0, "restore", "--to", before, "--everything", "--confirm", "pgha"))
        .contains("is kept in");
    assertThat(inspector.sql(ORDERS)).isEqualTo(rows);
    nas.futago(0, "restore", "--erase-replaced", "--confirm", "pgha");
    assertThat(assertBackupsRecover())
        .contains("all databases were restored from a backup")
        .doesNotContain("is kept in");
  }

  @Test
  @Order(5)
  void aFullRepositoryAffectsOnlyArchiving() throws Exception {
    ClientRun writer = startWriting();
    String active = inspector.active();
    nas.run(
        "cd /srv/nas; fallocate -l $(($(stat -f -c '%a*%S' .) - 1000000)) filler; ! cat /dev/zero"
            + " >>filler");
    cluster.runOrFail(
        active, "cd /mnt/pgsql-data; fallocate -l $(($(stat -f -c '%a*%S' .) - 200000000)) filler");
    // Generate more WAL than the disk can hold.
    for (int piece = 0; piece < 20; piece++) {
      cluster.runOrFail(
          active,
          "su - postgres -c \"psql -c 'SELECT txid_current(), pg_switch_wal()' -c CHECKPOINT\"");
    }
    assertReported("the repository is full", "WAL was discarded");
    nas.run("rm /srv/nas/filler");
    cluster.runOrFail(active, "rm /mnt/pgsql-data/filler");
    assertThat(assertBackupsRecover()).contains("WAL was discarded");
    inspector.assertNothingIsLost(writer);
  }

  @Test
  @Order(6)
  void anUnresponsiveRepositoryDoesNotDelayASwitchover() throws Exception {
    ClientRun writer = startWriting();
    long gaps = gaps(nas.futago(0, "backups"));
    nas.run(PacketDrops.begin("src_ip 192.168.137.101", "src_ip 192.168.137.102"));
    inspector.sql("SELECT pg_switch_wal()");
    cluster.succeeds("switchover", "--wait", "5m");
    archiveFails(nas.isShare() ? "did not respond in time" : "cannot be reached");
    nas.run(PacketDrops.END);
    if (nas.isShare()) {
      // NFS reconnects with a backoff, and then waits for the other node's delegations.
      String active = inspector.active();
      await("the share responds", LONG, () -> nas.isReadableOn(active));
    }
    assertThat(gaps(assertBackupsRecover())).isEqualTo(gaps);
    // Pacemaker's resource agent would time out after 90 s.
    assertThat(writer.longestGapMillis()).isLessThan(80_000);
    inspector.assertNothingIsLost(writer);
  }

  @Test
  @Order(7)
  void aSwitchoverAndAFailoverDuringABackup() throws Exception {
    ClientRun writer = startWriting();
    long gaps = gaps(nas.futago(0, "backups"));
    String first = startAndSuspendBackup();
    cluster.succeeds("switchover", "--wait", "5m");
    resumeBackup(first);
    String active = startAndSuspendBackup();
    cluster.lab().powerOff(active);
    resumeBackup("witness");
    Instant cut = Instant.now().plusSeconds(1);
    await("the other node serves", LONG, () -> writer.servedSince(cut).isPresent());
    cluster.lab().powerOn(active);
    inspector.awaitHealthy(LONG);
    // Restores the previous backup and replays the WAL that both nodes archived.
    nas.futago(0, "drill", "restore");
    nas.futago(0, "backup");
    assertThat(gaps(assertBackupsRecover())).isEqualTo(gaps);
    inspector.assertNothingIsLost(writer);
  }

  /// Covers the worse order: the side that is discarded has written to the WAL archive first.
  @Test
  @Order(8)
  void aSplitBrainDuringABackup() throws Exception {
    String active = startAndSuspendBackup();
    String other = TwoHosts.peerOf(active);
    cluster.runOnBothOrFail(PacketDrops.begin("src_ip 192.168.137.101", "src_ip 192.168.137.102"));
    await("both serve", LONG, () -> cluster.on(other, "sleep 3; pg_isready").contains("accepting"));
    cluster.runOrFail(other, "futago-backup flush && futago-backup backup");
    resumeBackup(active);
    cluster.runOnBothOrFail(PacketDrops.END);
    await(
        "DRBD refuses to connect",
        LONG,
        () ->
            (cluster.on(active, "cat /proc/drbd") + cluster.on(other, "cat /proc/drbd"))
                .contains("cs:StandAlone"));
    cluster.succeeds("repair", "--discard", other, "--wait", "5m");
    inspector.awaitHealthy(LONG);
    assertThat(cluster.on(active, "cat /run/futago-pgsql/timeline")).contains(" kept");
    assertBackupsRecover();
  }

  @Test
  @Order(9)
  void aRefusedLoginBlocksNoOtherOperation() throws Exception {
    ClientRun writer = startWriting();
    String door = nas.isShare() ? LabNas.DIRECTORY : "/home/nosudo/.ssh";
    String cause = nas.isShare() ? "is not writable" : "rejected the credentials";
    nas.run("chmod 0 " + door);
    inspector.sql("SELECT pg_switch_wal()");
    archiveFails(cause);
    assertThat(nas.futago(1, "apply")).contains(cause, "Pacemaker");
    Path report = Path.of("target/lab/report.md");
    Files.deleteIfExists(report);
    nas.futago(0, "report", "--markdown", report.toString());
    assertThat(report)
        .content()
        .contains(cause, "Restorable:", "Disaster recovery: both hosts are lost");
    nas.run("chmod %s %s".formatted(nas.isShare() ? "777" : "700", door));
    assertBackupsRecover();
    inspector.assertNothingIsLost(writer);
  }

  @Test
  @Order(10)
  void aWrongClockIsReported() throws Exception {
    ClientRun writer = startWriting();
    String active = inspector.active();
    cluster.runOrFail(active, "date -s '2 hours ago'");
    assertReported("The time is ", " on " + active + ", but ");
    assertThat(nas.futago(1, "backup")).contains("a system clock is or was wrong");
    cluster.runOrFail(active, "date -s @" + Instant.now().getEpochSecond());
    assertBackupsRecover();
    inspector.assertNothingIsLost(writer);
  }

  @Test
  @Order(11)
  void oneNodeAloneBacksUpAndRestores() throws Exception {
    String active = inspector.active();
    String rows = orders();
    String before = recoveryTarget();
    inspector.sql("DROP TABLE orders");
    cluster.lab().powerOff(TwoHosts.peerOf(active));
    assertThat(nas.futago(0, "restore", "--to", before, "--table", "orders"))
        .contains("Continuing on the active node");
    assertThat(inspector.sql(ORDERS)).isEqualTo(rows);
    assertThat(nas.futago(0, "backup")).contains("Created backup");
    nas.futago(1, "drill", "restore");
    cluster.lab().powerOn(TwoHosts.peerOf(active));
    inspector.awaitHealthy(LONG);
    cluster.runOrFail(active, "systemd-run flock /var/lib/futago-backup/backup.lock sleep 90");
    assertThat(nas.futago(0, "backup")).contains("Another backup is running", "Created backup");
    assertBackupsRecover();
  }

  @Test
  @Order(12)
  void bothHostsAreLost() throws Exception {
    String rows = orders();
    List<String> gaps = gapLines(nas.futago(0, "backups"));
    cluster.runOrFail(inspector.active(), "futago-backup flush");
    nas.recreateMachinesKeepingRepository();
    if (nas.isShare()) {
      // Simulate lost hosts on which postgres had another UID: first daemon's, then an unused one.
      nas.run("chown -R 1:1 " + LabNas.DIRECTORY);
      assertThat(nas.futago(3, "restore", "--everything", "--confirm", "pgha"))
          .contains("which belongs to daemon");
      nas.run("chown -R 926:926 " + LabNas.DIRECTORY);
    }
    assertThat(nas.futago("A".repeat(28), LabNas.DIRECTORY, 3, "apply", "--from", "backup"))
        .contains("the encryption key is missing or wrong");
    assertThat(nas.futago(3, "apply", "--from", "backup"))
        .contains("futago restore cluster.json --everything");
    Instant start = Instant.now();
    try (var person =
        new LabTerminal(
            cluster, LabCluster.words("restore", nas.spec(LabNas.DIRECTORY), "--everything"))) {
      person.answerPrompt("from your written copy", "A".repeat(28));
      person.answerPrompt("Enter the key again", LabNas.KEY.toLowerCase(Locale.ROOT));
      person.answerPrompt("type the name of the cluster", "pgha");
      person.answerPrompt("or press Enter if this is a rehearsal", "replace");
      assertThat(person.succeeds()).contains("Verified: ").doesNotContainIgnoringCase(LabNas.KEY);
    }
    log("the cluster is back after " + LabCluster.since(start));
    assertThat(inspector.sql(ORDERS)).isEqualTo(rows);
    assertThat(gapLines(nas.futago(0, "backups"))).containsAll(gaps).hasSize(gaps.size() + 1);
    // The client must be able to log in with its original password.
    inspector.assertNothingIsLost(startWriting());
  }

  @Test
  @Order(13)
  void removeKeepsTheBackupsAndTheKey() throws Exception {
    nas.futago(0, "remove", "--yes");
    assertThat(cluster.on("alice", "find /etc /usr/local ! -type d -path '*futago-backup*'"))
        .isEqualTo("/etc/futago-backup/conf.d/key.conf");
    nas.run("test -s " + LabNas.DIRECTORY + "/backup/pgha/backup.info");
  }

  private ClientRun startWriting() throws Exception {
    inspector.sql("DROP TABLE IF EXISTS client_rows");
    ClientRun writer = cluster.startClient();
    client = Optional.of(writer);
    await("the client writes", LONG, () -> writer.acknowledged().size() > 5);
    return writer;
  }

  /// Recreates the `orders` table and returns its row count and digest.
  private static String orders() throws Exception {
    inspector.sql(
        "DROP TABLE IF EXISTS orders; CREATE TABLE orders AS SELECT n, md5(random()::text) AS what"
            + " FROM generate_series(1, 20000) n");
    String rows = inspector.sql(ORDERS);
    assertThat(rows).startsWith("20000|");
    return rows;
  }

  private static String recoveryTarget() throws Exception {
    return cluster.on(inspector.active(), "sleep 1; date '+%F %T%z'");
  }

  /// Starts a backup, suspends it once it is copying files, and returns the active node.
  private static String startAndSuspendBackup() throws Exception {
    String active = inspector.active();
    String begin = "setsid futago-backup backup full >/run/backup.out 2>&1 </dev/null &\n";
    String halt = "timeout 300 sh -c 'until pkill -STOP -f \"[b]ackup:local\"; do sleep 0.1; done'";
    if (nas.runsPgbackrest()) {
      cluster.runOrFail(active, begin);
      nas.run(halt);
    } else {
      cluster.runOrFail(active, begin + halt);
    }
    return active;
  }

  private static void resumeBackup(String node) throws Exception {
    cluster.on(nas.runsPgbackrest() ? "witness" : node, "pkill -CONT -x pgbackrest");
  }

  private static void archiveFails(String cause) throws Exception {
    String active = inspector.active();
    await(
        "it is noticed",
        LONG,
        () -> cluster.on(active, "sleep 5; futago-backup state").contains("trouble archive"));
    assertReported("WAL archiving has been failing", cause);
  }

  private static void assertReported(String... words) throws Exception {
    String said = nas.futago(1, "backups");
    log(said);
    assertThat(said).contains(words);
  }

  /// Asserts that the backups recover with only the work that the timer does.
  private static String assertBackupsRecover() throws Exception {
    String active = inspector.active();
    // The timer might have started the service during the fault.
    await(
        "the backup service is idle",
        LONG,
        () -> cluster.on(active, "systemctl is-active futago-backup").matches("inactive|failed"));
    cluster.runOrFail(
        active,
        "rm -f /run/futago-backup.tried; futago-backup flush; systemctl start futago-backup");
    nas.futago(0, "drill", "restore");
    String said = nas.futago(0, "backups");
    log(said);
    return said;
  }

  private static long gaps(String said) {
    return gapLines(said).size();
  }

  private static List<String> gapLines(String said) {
    return said.lines().filter(line -> line.contains("Not restorable")).toList();
  }
}
