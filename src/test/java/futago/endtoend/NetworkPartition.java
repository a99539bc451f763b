package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Cuts the links between the two nodes, which still reach the clients, the witness and the fence
/// devices. The active node must keep serving alone, without a restart and without losing a row.
///
/// @param protections what the cluster has. With nothing but a replication network, one link stays
record NetworkPartition(RecommendedCluster cluster, List<LabProtection> protections) {
  /// The peer is gone within 20 s. A cluster that has not dealt with it by now never will.
  private static final Duration DECISION_TIMEOUT = Duration.ofMinutes(2);

  /// Runs one partition until the standby can take over again.
  ///
  /// @return the application's longest pause
  Duration run() throws Exception {
    String active = cluster.client().servingHost();
    String standby = cluster.peerOf(active);
    String serverStart = cluster.client().serverStartTime();
    Optional<String> standbyBoot = cluster.machines().bootId(standby);
    assertThat(standbyBoot).isPresent();
    boolean cutsBothLinks = !protections.equals(List.of(LabProtection.NETWORK));
    Instant cut = Instant.now();
    Duration pause;

    cluster.lab().links().partition(true, cutsBothLinks);
    try {
      await("the standby is dealt with", DECISION_TIMEOUT, () -> isSettled(standby, standbyBoot));
      pause = cluster.application().longestPauseSince(cut);
      assertThat(cluster.machines().run(standby, "cat /proc/mounts; ip -o address"))
          .doesNotContain("/dev/drbd0", cluster.client().address());
    } finally {
      cluster.lab().links().partition(false, false);
    }

    cluster.application().awaitRedundancy();
    cluster.application().assertComplete(cluster.client());
    assertThat(cluster.client().servingHost()).isEqualTo(active);
    assertThat(cluster.client().serverStartTime()).isEqualTo(serverStart);
    boolean wasFenced = !cluster.machines().bootId(standby).equals(standbyBoot);
    assertThat(wasFenced).isEqualTo(protections.contains(LabProtection.FENCING));
    return pause;
  }

  /// Whether the standby has been fenced and has booted, has lost its quorum, or uses the other
  /// link.
  private boolean isSettled(String standby, Optional<String> earlierBoot) throws Exception {
    LabMachines machines = cluster.machines();
    if (protections.contains(LabProtection.FENCING)) {
      Optional<String> boot = machines.bootId(standby);
      return boot.isPresent() && !boot.equals(earlierBoot);
    }
    return protections.contains(LabProtection.WITNESS)
        ? machines.run(standby, "crm_node -q || true").equals("0")
        : machines.run(standby, "corosync-cfgtool -s || true").contains("disconnected");
  }
}
