package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import futago.endtoend.MatrixCell.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Runs one cell of the fault matrix on a healthy lab cluster. A client outside the cluster writes
/// throughout and is the judge: nobody helps the cluster, except by removing the fault. The status
/// and the alerts must agree with the client, if they are observed.
record FaultTrial(LabCluster cluster, MatrixCell cell, Optional<LabReports> reports) {
  private static final Path FAULTS = Path.of("src/test/resources/endtoend/faults.sh");
  private static final Duration RECOVERY = Duration.ofMinutes(5);
  private static final Duration RESYNC_TIMEOUT = Duration.ofMinutes(10);
  private static final String SERVER = "sed -n '1p;3p' /mnt/pgsql-data/data/postmaster.pid";

  /// Returns the longest time for which the client could not write.
  Duration run() throws Exception {
    var inspector = new LabInspector(cluster);
    String active = inspector.active();
    String victim = cell.onActive() ? active : TwoHosts.peerOf(active);
    inspector.sql("DROP TABLE IF EXISTS client_rows");
    String server = cluster.on(active, SERVER);
    log("%s: %s is active".formatted(cell.name(), active));
    try (ClientRun client = cluster.startClient()) {
      awaitWrites(client);
      Instant injected = Instant.now();
      inject(victim);
      try {
        observe(client, injected, active, server);
      } finally {
        remove(victim, injected);
      }
      await("the cluster is healthy", RESYNC_TIMEOUT, this::isHealthy);
      awaitWrites(client);
      if (cell.outcome() == Outcome.FAILOVER) {
        assertThat(inspector.active()).as("no failback").isEqualTo(TwoHosts.peerOf(active));
      } else if (cell.outcome() == Outcome.UNDISTURBED) {
        assertThat(cluster.on(active, SERVER)).as("the same server").isEqualTo(server);
      }
      inspector.assertNothingIsLost(client);
      if (reports.isPresent()) {
        reports.get().assertAgreeWith(client, injected);
      }
      Duration downtime = Duration.ofMillis(client.longestGapMillis());
      log(
          "| %s | %s | %.1f s |"
              .formatted(cell.name(), describe(active, server), downtime.toMillis() / 1000.0));
      return downtime;
    }
  }

  private void observe(ClientRun client, Instant injected, String active, String server)
      throws Exception {
    awaitMoment("the fault has been observed", injected.plus(cell.observed()));
    switch (cell.outcome()) {
      case AVAILABLE, UNDISTURBED -> awaitWrites(client);
      case RESTART -> {
        await("the server is replaced", RECOVERY, () -> !cluster.on(active, SERVER).equals(server));
        awaitWrites(client);
      }
      case FAILOVER -> {
        String peer = TwoHosts.peerOf(active);
        await("PostgreSQL runs on " + peer, RECOVERY, () -> runsPostgresql(peer));
        awaitWrites(client);
      }
      case UNAVAILABLE -> {
        // Filling a disk can take the whole observation period, so another one follows the crash.
        await("the server has failed", RECOVERY, () -> !cluster.on(active, SERVER).equals(server));
        awaitMoment("Pacemaker has had time to react", Instant.now().plus(cell.observed()));
        assertThat(cluster.on(active, "drbdadm role pgsql")).isEqualTo("Primary/Secondary");
        assertThat(cluster.on(TwoHosts.peerOf(active), promotionsSince(injected))).isEqualTo("0");
      }
    }
    if (cell.removesItself()) {
      assertThat(Instant.now())
          .as("the client could write while the fault was still present")
          .isBefore(injected.plus(cell.lifetime()));
    }
  }

  private static String promotionsSince(Instant moment) {
    return "journalctl -k --since @%d | grep -c 'role( Secondary -> Primary )'"
        .formatted(moment.getEpochSecond());
  }

  /// The process name is not enough, because `futago-health` runs `postgres --version` on the
  /// standby.
  private boolean runsPostgresql(String node) throws Exception {
    return cluster.runIfUp(node, "pgrep -fo '^postgres: .*checkpointer'").matches("\\d+");
  }

  private void inject(String victim) throws Exception {
    if (cell.inject().equals(MatrixCell.SWITCH_PORT)) {
      cluster.lab().links().forward(victim, false);
    } else {
      call(victim, cell.inject());
    }
  }

  private void remove(String victim, Instant injected) throws Exception {
    if (cell.removesItself()) {
      awaitMoment("the fault has ended", injected.plus(cell.lifetime()).plusSeconds(5));
    } else if (cell.remove().equals(MatrixCell.SWITCH_PORT)) {
      cluster.lab().links().forward(victim, true);
    } else if (cell.remove().equals(MatrixCell.POWER_CYCLE)) {
      cluster.lab().powerOff(victim);
      cluster.lab().powerOn(victim);
    } else if (!cell.remove().isEmpty()) {
      await(
          victim + " has booted",
          RESYNC_TIMEOUT,
          () -> cluster.on(victim, "systemctl is-system-running").matches("running|degraded"));
      call(victim, cell.remove());
    }
  }

  /// The script is an argument, because the node's disk might be full or gone.
  private void call(String node, String function) throws Exception {
    String script = Shell.quote(List.of("bash", "-c", Files.readString(FAULTS), "faults"));
    cluster.runOrFail(node, script + " " + function);
  }

  /// Both nodes must agree, and no temporary constraint or override may be left.
  private boolean isHealthy() throws Exception {
    var inspector = new LabInspector(cluster);
    String leftovers =
        "systemctl is-active corosync pacemaker futago-guard; cibadmin --query --scope"
            + " configuration | grep -cE 'futago-(guard|recovering)'";
    for (String node : List.of("alice", "bob")) {
      if (!inspector.isHealthyOn(node)
          || !cluster.runIfUp(node, leftovers).equals("active\nactive\nactive\n0")) {
        // Polling takes CPU time that the nodes need to recover.
        Thread.sleep(Duration.ofSeconds(3));
        return false;
      }
    }
    return true;
  }

  private String describe(String activeBefore, String serverBefore) throws Exception {
    if (!runsPostgresql(activeBefore)) {
      return "failover";
    }
    return cluster.on(activeBefore, SERVER).equals(serverBefore) ? "undisturbed" : "restart";
  }

  private static void awaitWrites(ClientRun client) throws Exception {
    Instant now = Instant.now();
    await("the client writes", RECOVERY, () -> client.acknowledgedSince(now).size() >= 5);
  }

  private static void awaitMoment(String what, Instant moment) throws Exception {
    await(what, RESYNC_TIMEOUT, () -> Instant.now().isAfter(moment));
  }
}
