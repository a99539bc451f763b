package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.time.Duration;

/// Enlarges the data disks of the lab's nodes while both are powered off.
record OfflineGrowth(LabCluster cluster) {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final long ADDED_BYTES = 256L << 20;
  private static final String STOP = "systemctl stop pacemaker corosync && sync";

  /// The standby misses an update, and both disks grow. After a power loss on the active node, the
  /// standby must have the update. The table is not read before, because a read sets hint bits and
  /// thereby replicates its pages again.
  void assertThatTheStandbyCatchesUp() throws Exception {
    var inspector = new LabInspector(cluster);
    String active = inspector.active();
    String standby = TwoHosts.peerOf(active);
    inspector.sql(
        """
        DROP TABLE IF EXISTS grown;
        CREATE TABLE grown WITH (autovacuum_enabled = off) AS
          SELECT n, 'old ' || md5(n::text) AS value FROM generate_series(1, 50000) AS n
        """);
    inspector.sql("CHECKPOINT");
    cluster.runOrFail(standby, STOP);
    assertThat(inspector.sql("UPDATE grown SET value = 'new ' || md5(n::text)"))
        .isEqualTo("UPDATE 50000");
    cluster.runOrFail(active, STOP);

    restartWithLargerDisks();
    awaitHealthyStatus();
    cluster.lab().powerOff(active);

    await(
        standby + " accepts connections",
        TIMEOUT,
        () -> cluster.on(standby, "pg_isready").contains("accepting connections"));
    assertThat(
            cluster.on(
                standby,
                """
                cd /; runuser -u postgres -- psql -XAt -d app -c \
                  "SELECT count(*), count(*) FILTER (WHERE value = 'new ' || md5(n::text)) FROM grown"
                """))
        .isEqualTo("50000|50000");
    cluster.lab().powerOn(active);
    inspector.awaitHealthy(TIMEOUT);
    inspector.sql("DROP TABLE grown");
  }

  /// Both nodes stop with the same data. Their growth must not be reported as a difference.
  void assertThatEqualDisksStayEqual() throws Exception {
    var inspector = new LabInspector(cluster);
    cluster.runOrFail(inspector.active(), "crm --wait resource stop group_pgsql");
    cluster.runOrFail("alice", "crm --wait resource demote ms_drbd");
    cluster.runOrFail("alice", "crm --wait resource stop ms_drbd");
    cluster.runOnBothOrFail("sync");
    restartWithLargerDisks();
    await(
        "Pacemaker has both nodes",
        TIMEOUT,
        () -> cluster.on("alice", "crm_mon -1").contains("Online: [ alice bob ]"));
    cluster.runOrFail(
        "alice",
        "crm resource meta ms_drbd delete target-role; crm resource meta group_pgsql delete"
            + " target-role");
    awaitHealthyStatus();

    assertThat(cluster.succeeds("verify-disks").output()).contains("The two disks are identical.");
  }

  private void restartWithLargerDisks() throws Exception {
    for (String node : cluster.lab().settings().nodeNames()) {
      cluster.lab().powerOff(node);
      var path = cluster.lab().files().directory().resolve(node + "-data.raw");
      try (var disk = new RandomAccessFile(path.toFile(), "rw")) {
        disk.setLength(disk.length() + ADDED_BYTES);
      }
    }
    cluster.lab().up();
  }

  /// Waits on the nodes first, because each `futago status` takes their CPU for seconds.
  private void awaitHealthyStatus() throws Exception {
    new LabInspector(cluster).awaitHealthy(TIMEOUT);
    await(
        "the status is healthy",
        TIMEOUT,
        () -> cluster.futago(LabCluster.words("status", cluster.spec())).status() == 0);
  }
}
