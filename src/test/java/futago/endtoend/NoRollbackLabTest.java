package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Ordinary faults under load must not be taken for a rollback. A round has each fault of a machine
/// once, each followed by a link cut. `-Dfutago.rounds=N` repeats it.
class NoRollbackLabTest extends RollbackFixture {
  private static final int MACHINE_FAULTS = Fault.values().length - 1;
  private static final int FAULTS = 2 * MACHINE_FAULTS * Integer.getInteger("futago.rounds", 1);
  private static final Pattern RESYNC = Pattern.compile("will sync (\\d+) KB");

  /// Rewrites a table for as long as the server answers.
  private static final String LOAD =
      """
      cd /; pgrep -x pgbench || {
        echo 'UPDATE load SET n = n + 1' >/run/load.sql &&
        systemd-run --quiet --collect --uid=postgres pgbench -n -c 2 -R 30 -T 600 -f /run/load.sql app
      }
      """;

  private enum Fault {
    POWER_CUT_OF_ACTIVE,
    POWER_CUT_OF_STANDBY,
    REBOOT_OF_ACTIVE,
    POWER_CUT_OF_BOTH,
    REBOOT_OF_STANDBY,
    LINK_CUT
  }

  @Test
  void ordinaryFaultsCauseNoFullResyncAndNoAlert() throws Exception {
    trial
        .client()
        .query("app", "CREATE TABLE IF NOT EXISTS load AS SELECT generate_series(1, 100) AS n");
    long diskKib = Long.parseLong(machines.run(active, "blockdev --getsize64 /dev/drbd0")) / 1024;
    List<String> earlierRollbacks = recordedRollbacks();

    for (int count = 0; count < FAULTS; count++) {
      Fault fault = count % 2 == 0 ? Fault.values()[count / 2 % MACHINE_FAULTS] : Fault.LINK_CUT;
      machines.run(active, LOAD);
      LAB.cluster().runOnBothOrFail("dmesg --clear");
      trial.awaitNextStamp(active);
      machines.run(active, "pgrep -x pgbench");
      Instant began = Instant.now();

      inject(fault);

      awaitRedundancy();
      awaitWrites();
      List<Long> resyncs =
          RESYNC
              .matcher(machines.run(active, "dmesg"))
              .results()
              .map(match -> Long.valueOf(match.group(1)))
              .toList();
      LabCluster.log(
          "%s: resynchronized %s of %d KiB; longest pause %s"
              .formatted(fault, resyncs, diskKib, writer.outageSince(began)));
      assertThat(resyncs).as(fault.name()).isNotEmpty().allMatch(kib -> kib < diskKib * 3 / 4);
      assertThat(recordedRollbacks()).as(fault.name()).isEqualTo(earlierRollbacks);
    }

    machines.outputOf(active, "pkill -x pgbench");
    inspector.assertNothingIsLost(writer);
    trial.assertEqualDisks(active, standby);
    assertThat(LAB.alertsSince(start)).as("alerts about the faults themselves").isNotEmpty();
    assertThat(rollbackAlerts()).isEmpty();
  }

  private List<String> recordedRollbacks() throws Exception {
    String read = "cat /var/lib/futago-rollback/last";
    return List.of(machines.outputOf("alice", read), machines.outputOf("bob", read));
  }

  private void inject(Fault fault) throws Exception {
    switch (fault) {
      case POWER_CUT_OF_ACTIVE -> cutPower(List.of(active));
      case POWER_CUT_OF_STANDBY -> cutPower(List.of(standby));
      case POWER_CUT_OF_BOTH -> cutPower(List.of(active, standby));
      case REBOOT_OF_ACTIVE -> reboot(active);
      case REBOOT_OF_STANDBY -> reboot(standby);
      case LINK_CUT -> {
        lab.links().partition(false, true);
        awaitDrbd(active, "ds:UpToDate/Outdated");
        awaitWrites();
        lab.links().partition(false, false);
      }
    }
  }

  private void cutPower(List<String> nodes) throws Exception {
    LabMachines.inParallel(nodes, lab::powerOff);
    if (nodes.size() == 1) {
      awaitDrbd(peerOf(nodes.getFirst()), "ro:Primary/Unknown ds:UpToDate/Outdated");
    }
    for (String node : nodes) {
      lab.powerOn(node);
    }
  }

  private void reboot(String node) throws Exception {
    Optional<String> before = machines.bootId(node);
    machines.run(
        node, "systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1 systemctl reboot");
    awaitDrbd(peerOf(node), "/Unknown");
    await(
        node + " has rebooted",
        RECOVERY_TIMEOUT,
        () -> machines.bootId(node).filter(id -> !id.equals(before.orElseThrow())).isPresent());
  }
}
