package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static futago.endtoend.VirtualMachine.DATA_MOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;

/// A committed update that a snapshot lacks. Nothing reads the table before [#assertUpdated],
/// because a read would rewrite its pages and so hide the damage.
record RollbackTrial(Lab lab, LabMachines machines, ApplicationClient client) {
  private static final int ROWS = 50_000;

  /// Creates the table, takes a snapshot of a node, and updates every row.
  MachineSnapshot snapshotAndUpdate(String node, String active) throws Exception {
    createTable(active);
    String generation = machines.run(active, "drbdadm get-gi pgsql");
    MachineSnapshot snapshot = MachineSnapshot.take(lab, node, active);
    update(active);
    assertThat(machines.run(active, "drbdadm get-gi pgsql"))
        .as("DRBD has stayed connected")
        .isEqualTo(generation);
    return snapshot;
  }

  void createTable(String active) throws Exception {
    client.query(
        "app",
        """
        DROP TABLE IF EXISTS rolled_back;
        CREATE TABLE rolled_back WITH (autovacuum_enabled = off)
          AS SELECT id, 'old' AS version FROM generate_series(1, %d) AS id;
        """
            .formatted(ROWS));
    checkpoint(active);
    awaitNextStamp(active);
  }

  void update(String active) throws Exception {
    client.query("app", "UPDATE rolled_back SET version = 'new'");
    checkpoint(active);
    // A rollback of less than two stamps cannot be detected.
    awaitNextStamp(active);
    awaitNextStamp(active);
  }

  private void checkpoint(String active) throws Exception {
    machines.run(active, "cd /; runuser -u postgres -- psql -Xqc CHECKPOINT");
  }

  /// Waits until the active node has advanced the stamp, which shows that the detection is working.
  void awaitNextStamp(String active) throws Exception {
    String read = "cat " + DATA_MOUNT + "/futago-stamp";
    String before = machines.outputOf(active, read);
    await(
        "the stamp advances",
        RECOVERY_TIMEOUT,
        () -> !machines.outputOf(active, read).equals(before));
  }

  /// Compares every block of the two disks from outside the machines, without DRBD.
  void assertEqualDisks(String active, String standby) throws Exception {
    var primary = new VirtualMachine(lab, active);
    var compare =
        new ProcessBuilder(
            "cmp",
            "--bytes=" + machines.run(active, "blockdev --getsize64 /dev/drbd0"),
            primary.dataDisk().toString(),
            new VirtualMachine(lab, standby).dataDisk().toString());
    primary.whileFrozen(
        DATA_MOUNT,
        () -> {
          Process process = compare.redirectErrorStream(true).start();
          String output = process.inputReader().readAllAsString();
          assertThat(process.waitFor()).as(output).isZero();
        });
  }

  void assertUpdated() throws Exception {
    assertEveryRowIs("new");
  }

  void assertEveryRowIs(String version) throws Exception {
    await("the database answers", RECOVERY_TIMEOUT, client::canConnect);
    assertThat(client.query("app", "SELECT version, count(*) FROM rolled_back GROUP BY 1"))
        .isEqualTo(version + "|" + ROWS);
  }

  void dropTable() throws Exception {
    client.query("app", "DROP TABLE rolled_back");
  }
}
