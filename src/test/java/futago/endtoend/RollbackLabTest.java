package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import futago.endtoend.MachineSnapshot.Scope;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Restores a node from a snapshot, in each of the situations that DRBD tells apart.
class RollbackLabTest extends RollbackFixture {
  /// DRBD would copy only what has changed since the disconnection.
  @Test
  void theActiveNodeWhileItsPeerTakesOver() throws Exception {
    try (var snapshot = trial.snapshotAndUpdate(active, active)) {
      snapshot.restore(Scope.MACHINE);
    }
    awaitDrbd(standby, "ro:Primary/");
    lab.powerOn(active);

    assertRecovery(active);
  }

  @Test
  void theStandbysDataDiskWithPowerCutsDuringTheResync() throws Exception {
    try (var snapshot = trial.snapshotAndUpdate(standby, active)) {
      snapshot.restore(Scope.DATA_DISK);
    }
    lab.powerOn(standby);
    for (String node : List.of(standby, active)) {
      awaitDrbd(standby, "sync.ed: [2-6][0-9]");
      lab.powerOff(node);
      awaitDrbd(peerOf(node), "/Unknown .*Inconsistent");
      lab.powerOn(node);
    }

    assertRecovery(standby);
  }

  /// DRBD would copy nothing. The restored node boots while its peer is off.
  @Test
  void theStandbyAfterAPlannedStop() throws Exception {
    try (var snapshot = trial.snapshotAndUpdate(standby, active)) {
      succeeds("stop", "--yes");
      lab.powerOff(active);
      snapshot.restore(Scope.MACHINE);
    }
    lab.powerOn(standby);
    lab.powerOn(active);

    assertRecovery(standby);
  }

  /// DRBD would overwrite the good copy.
  @Test
  void theActiveNodeWhileItsPeerIsOff() throws Exception {
    try (var snapshot = trial.snapshotAndUpdate(active, active)) {
      LabMachines.inParallel(List.of(active, standby), lab::powerOff);
      snapshot.restore(Scope.MACHINE);
    }
    lab.powerOn(active);
    lab.powerOn(standby);

    assertRecovery(active);
  }

  /// After two, DRBD would refuse the "unrelated data".
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theStandbyAfterResyncs(int resyncs) throws Exception {
    try (var snapshot = trial.snapshotAndUpdate(standby, active)) {
      for (int done = 0; done < resyncs; done++) {
        disconnect();
        reconnect();
      }
      snapshot.restore(Scope.MACHINE);
    }
    lab.powerOn(standby);

    assertRecovery(standby);
  }

  @Test
  void theStandbyWithItsMemory() throws Exception {
    try (var snapshot = trial.snapshotAndUpdate(standby, active)) {
      restoreWithMemory(snapshot, "ds:UpToDate/Outdated");
    }

    assertRecovery(standby);
  }

  /// DRBD reconnects without a resynchronization, and resends the pending write of the stamp.
  @Test
  void theStandbyWithItsMemoryWhileTheActiveNodeWaitsForFencing() throws Exception {
    try (var snapshot = trial.snapshotAndUpdate(standby, active)) {
      delayFencingUntilDrbdReconnects();
      restoreWithMemory(snapshot, "cs:WFConnection");
    }

    assertRecovery(standby);
  }

  /// The service polls DRBD's state, so it can miss a short disconnection. Here both nodes miss it.
  @Test
  void theStandbyWithItsMemoryBetweenTwoPolls() throws Exception {
    try (var snapshot = trial.snapshotAndUpdate(standby, active)) {
      delayFencingUntilDrbdReconnects();
      signalRollbackService(standby, "STOP");
      snapshot
          .machine()
          .whilePaused(() -> {
            // The write of the next stamp remains pending, unless DRBD has already timed out.
            machines.outputOf(active, "timeout 2 sh -c 'until pgrep -x dd; do sleep 0.1; done'");
            signalRollbackService(active, "STOP");
            snapshot.restoreUnderPausedMachine();
            awaitDrbd(active, "cs:WFConnection");
          });
      awaitDrbd(active, "cs:Connected");
      signalRollbackService(active, "CONT");
      signalRollbackService(standby, "CONT");
      awaitDrbd(active, "cs:SyncSource");
    }

    assertRecovery(standby);
  }

  /// Such an image checks nothing and answers nothing, so the cluster waits for `apply`.
  @Test
  void theActiveNodeFromAnImageWithoutTheDetection() throws Exception {
    try (var snapshot = trial.snapshotAndUpdate(active, active)) {
      machines.run(
          active,
          "systemctl disable --now futago-rollback && rm /usr/local/sbin/futago-rollback &&"
              + " sed -i /before-resync/d /etc/drbd.d/pgsql.res && sync");
      LabMachines.inParallel(List.of(active, standby), lab::powerOff);
      snapshot.restore(Scope.DATA_DISK);
    }
    lab.powerOn(active);
    lab.powerOn(standby);
    await(
        "DRBD has failed to start",
        RECOVERY_TIMEOUT,
        () -> machines.outputOf(standby, "crm_mon -1").contains("failed to attach"));
    await(
        "the status names the silent node",
        RECOVERY_TIMEOUT,
        () -> futago("status").output().contains(active + " is not answering"));
    assertThat(machines.run(active, "dmesg")).doesNotContain("-> Primary");

    succeeds("apply", "--yes", "--until", "drbd");

    assertRecovery(active);
  }

  /// DRBD would reconnect without a resynchronization, and write into the good copy.
  @Test
  void theActiveNodeWithItsMemoryWhileItsPeerCannotBePromoted() throws Exception {
    changeBan("--create");
    try (var snapshot = trial.snapshotAndUpdate(active, active)) {
      restoreWithMemory(snapshot, "cs:StandAlone");
    }
    changeBan("--delete");

    assertRecovery(active);
  }

  /// A copy that was writable without its peer might have writes of its own, so the owner decides.
  /// Choosing the older copy takes every step of the repair.
  @Test
  void aCopyWithWritesOfItsOwnIsNotOverwritten() throws Exception {
    String older = active;
    String newer = standby;
    trial.createTable(active);
    disconnect();
    try (var snapshot = MachineSnapshot.take(lab, older, active)) {
      reconnect();
      trial.update(active);
      snapshot.restore(Scope.DATA_DISK);
    }
    lab.powerOn(older);

    await(
        "an alert asks for a decision",
        RECOVERY_TIMEOUT,
        () -> rollbackAlerts().stream().anyMatch(alert -> alert.contains("futago repair")));
    LabCluster.Result status = futago("status");
    LabCluster.log(status.output());
    assertThat(statusIsHealthy()).isFalse();
    assertThat(status.output()).contains(ROLLBACK_WORDS, "futago repair");
    assertThat(machines.run(older, "drbdadm dstate pgsql")).startsWith("Outdated/");
    trial.assertUpdated();

    LabCluster.log(succeeds("repair", "--discard", newer));

    awaitRedundancy();
    trial.assertEqualDisks(active, standby);
    trial.assertEveryRowIs("old");
    trial.awaitNextStamp(active);
  }

  /// @param peerState what the peer's DRBD shows once it has dealt with the loss
  private void restoreWithMemory(MachineSnapshot snapshot, String peerState) throws Exception {
    snapshot
        .machine()
        .whilePaused(() -> {
          snapshot.restoreUnderPausedMachine();
          awaitDrbd(peerOf(snapshot.machine().name()), peerState);
        });
    awaitDrbd(peerOf(snapshot.machine().name()), "cs:SyncSource");
  }

  private void delayFencingUntilDrbdReconnects() throws Exception {
    machines.run(
        active,
        """
        cp -p %1$s /run/slow-fencing && mount --bind /run/slow-fencing %1$s && mount -o remount,bind,exec %1$s &&
        printf '#!/bin/sh\\nuntil grep -q cs:Connected /proc/drbd; do sleep 0.1; done; umount -l $0; exit 1\\n' >%1$s
        """
            .formatted("/usr/lib/drbd/crm-fence-peer.sh"));
  }

  private void signalRollbackService(String node, String signal) throws Exception {
    machines.run(node, "systemctl kill --kill-who=main --signal=" + signal + " futago-rollback");
  }

  private void changeBan(String option) throws Exception {
    String ban =
        "<rsc_location id=\"no-promotion\" rsc=\"ms_drbd\" role=\"Promoted\" node=\"%s\" score=\"-INFINITY\"/>"
            .formatted(standby);
    machines.run(standby, "cibadmin %s --scope constraints --xml-text '%s'".formatted(option, ban));
  }

  private void disconnect() throws Exception {
    lab.links().partition(false, true);
    awaitDrbd(active, "ds:UpToDate/Outdated");
    awaitWrites();
  }

  private void reconnect() throws Exception {
    lab.links().partition(false, false);
    awaitRedundancy();
  }

  /// Cuts the other node's power as soon as `status` is healthy, so that the restored node must
  /// serve the rows.
  private void assertRecovery(String restored) throws Exception {
    awaitRedundancy();
    trial.assertEqualDisks(active, standby);
    await("the status is healthy", RECOVERY_TIMEOUT, this::statusIsHealthy);
    lab.powerOff(peerOf(restored));

    awaitDrbd(restored, "ro:Primary/Unknown");
    lab.powerOn(peerOf(restored));
    trial.assertUpdated();
    assertThat(inspector.active()).isEqualTo(restored);
    inspector.assertNothingIsLost(writer);
    await(
        "an alert says why",
        RECOVERY_TIMEOUT,
        () -> rollbackAlerts().stream().anyMatch(alert -> alert.contains(restored)));
  }
}
