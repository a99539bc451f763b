package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;

/// Eavesdrops on the recommended cluster, and breaks its tunnel.
record TunnelTrial(RecommendedCluster cluster) {
  private static final String SECRET = "confidential-salary";
  private static final String DECOY = "readable-on-the-network";

  /// The rows travel to the active node, to its peer, to the backups and back to the client.
  void assertRowsCannotBeRead() throws Exception {
    ApplicationClient client = cluster.client();
    String active = client.servingHost();
    try (var capture = new NetworkCapture(cluster.lab())) {
      client.query(
          "app",
          "CREATE TABLE salaries AS SELECT '%s-' || n AS line FROM generate_series(1, 20000) n"
              .formatted(SECRET));
      assertThat(client.query("app", "SELECT line FROM salaries LIMIT 100")).contains(SECRET);
      cluster.succeeds("backup");
      client.query("app", "DROP TABLE salaries");

      // Proves that the capture sees what one node sends to the other.
      String send = "echo %s >/dev/udp/%s/9".formatted(DECOY, cluster.peerOf(active));
      cluster.machines().run(active, send);
      capture.awaitText(DECOY);

      assertThat(capture.bytes()).isGreaterThan(20000L * SECRET.length());
      assertThat(capture.contains(SECRET)).as("a row in the capture").isFalse();
    }
  }

  /// The tunnel's interface vanishes on the active node, and stays away until the service is back.
  void assertAFailureIsALinkFailure() throws Exception {
    LabMachines machines = cluster.machines();
    String active = cluster.client().servingHost();
    String standby = cluster.peerOf(active);
    String serverStart = cluster.client().serverStartTime();
    Instant failure = Instant.now();

    machines.run(active, "pkill -STOP -f '[f]utago-tunnel watch' && ip link delete futago");
    var witnessRecord = new WitnessRecord(machines);
    witnessRecord.awaitSoleHolder(active);
    witnessRecord.awaitStanding(standby, "behind|older");
    cluster.application().longestPauseSince(failure);
    cluster.application().assertStatusAgrees(false);
    assertThat(machines.outputOf(active, "ip route get 169.254.255.1; ip route get 169.254.255.2"))
        .doesNotContain("eth0", "eth1");
    machines.run(active, "pkill -CONT -f '[f]utago-tunnel watch'");

    cluster.application().assertHealthyAndComplete();
    assertThat(cluster.client().serverStartTime()).isEqualTo(serverStart);
  }
}
