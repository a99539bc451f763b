package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;

/// A node that must not serve, although it runs and has the witness's vote.
record StaleCopy(RecommendedCluster cluster, String node) {
  /// Longer than a lone node needs from having its quorum and its disk to serving.
  private static final Duration WATCH_TIME = Duration.ofSeconds(40);

  private static final String IS_KEPT_APART =
      """
      grep -q cs:StandAlone /proc/drbd &&
      { [ -e /run/futago-split-brain ] || [ -e /run/futago-rollback/keep-apart ]; }
      """;

  /// The peer must be off.
  ///
  /// @param peerLost a moment after the peer's last write
  void assertRefuses(Instant peerLost) throws Exception {
    cluster
        .machines()
        .awaitOn(
            node,
            "leads a quorate cluster",
            "crm_mon -1 | grep 'Current DC: %s .*with quorum'".formatted(node));
    ApplicationClient direct = cluster.clientOf(node);
    Instant end = Instant.now().plus(WATCH_TIME);
    await(
        node + " has kept refusing",
        RECOVERY_TIMEOUT,
        () -> {
          assertThat(direct.canConnect()).as(node + " serves stale data").isFalse();
          return Instant.now().isAfter(end);
        });
    assertThat(cluster.application().acknowledgedSince(peerLost))
        .as("rows written to stale data")
        .isEmpty();
  }

  /// Boots the node alone with the witness. Its disk must be found older than the record.
  void assertRefusesAfterABoot() throws Exception {
    Instant boot = Instant.now();
    cluster.lab().powerOn(node);
    new WitnessRecord(cluster.machines()).awaitStanding(node, "older");
    assertRefuses(boot);
  }

  /// Boots the peer, which must serve by itself. This node has writes of its own, which only the
  /// owner may discard.
  void replaceWithThePeersCopy() throws Exception {
    String peer = cluster.peerOf(node);
    LabMachines machines = cluster.machines();
    cluster.lab().powerOn(peer);
    cluster.application().awaitWrites();
    assertThat(cluster.client().servingHost()).isEqualTo(peer);
    cluster.application().assertComplete(cluster.client());
    await(
        "the copies are kept apart",
        RECOVERY_TIMEOUT,
        () ->
            machines.tryRun(node, IS_KEPT_APART).isPresent()
                || machines.tryRun(peer, IS_KEPT_APART).isPresent());
    log(cluster.succeeds("repair", "--discard", node, "--wait", "5m"));
    cluster.application().assertRedundantAndComplete();
  }
}
