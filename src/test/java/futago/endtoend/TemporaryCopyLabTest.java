package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static futago.endtoend.SmallSystemDisks.SCRATCH;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A temporary copy on the data disk does not delay a failover, and is not left behind.
@Tag("lifecycle")
@ExtendWith(StopAtFirstFailure.class)
class TemporaryCopyLabTest {
  @RegisterExtension private static final RecommendedCluster CLUSTER = new RecommendedCluster();

  private final RunningApplication application = CLUSTER.application();
  private final LabMachines machines = CLUSTER.machines();

  @Test
  void aSwitchoverDuringADrill() throws Exception {
    Duration usual = switchOver();
    SmallSystemDisks.during(
        CLUSTER,
        () -> {
          String active = CLUSTER.client().servingHost();
          // A drill of a real database reads for hours.
          machines.run(
              active,
              """
              echo 'check_copy() { while PGHOST=$into server_sql "SELECT pg_sleep(60)"; do :; done; }' >/usr/local/lib/futago-backup/z.sh
              futago-backup mark
              """);
          machines.run(
              CLUSTER.peerOf(active),
              "rm -f /var/lib/futago-backup/proof-*; systemctl start futago-backup");
          await(
              "the timer starts the drill on the active node",
              RECOVERY_TIMEOUT,
              () ->
                  machines
                      .tryRun(
                          active,
                          "test -d %s/drill || { rm -f /var/lib/futago-backup/proof-*; systemctl start futago-backup; false; }"
                              .formatted(SCRATCH))
                      .isPresent());
          awaitFile(active, "drill/data/postmaster.pid");
          machines.run(active, "rm /usr/local/lib/futago-backup/z.sh");

          assertThat(switchOver()).isLessThan(usual.multipliedBy(3));
          assertThat(
                  machines.run(
                      active,
                      "futago-backup state; grep \"Couldn't unmount\" /var/log/ha-log || true"))
              .doesNotContain("unproven", "unmount");
          assertNoCopyRemains();
        });
  }

  @Test
  void aPowerCutDuringARestore() throws Exception {
    SmallSystemDisks.during(
        CLUSTER,
        () -> {
          String active = CLUSTER.client().servingHost();
          machines.run(active, "systemd-run --quiet --collect futago-backup copy last last app");
          awaitFile(active, "copy/data/base");
          machines.run(active, "sync");
          Instant cut = Instant.now();
          CLUSTER.cutPower(active);

          application.longestPauseSince(cut);
          assertThat(CLUSTER.client().servingHost()).isEqualTo(CLUSTER.peerOf(active));
          CLUSTER.restorePower(active);
          assertNoCopyRemains();
        });
  }

  private void awaitFile(String node, String path) throws Exception {
    machines.run(
        node, "timeout 400 sh -c 'until [ -e %s/%s ]; do sleep 1; done'".formatted(SCRATCH, path));
  }

  private Duration switchOver() throws Exception {
    Instant start = Instant.now();
    CLUSTER.succeeds("switchover", "--yes", "--wait", "5m");
    return application.longestPauseSince(start);
  }

  private void assertNoCopyRemains() throws Exception {
    machines.run(
        CLUSTER.client().servingHost(),
        "timeout 900 sh -c 'while ls %s | grep -q .; do sleep 3; done'".formatted(SCRATCH));
    application.assertHealthyAndComplete();
  }
}
