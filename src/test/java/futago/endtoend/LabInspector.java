package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Inspects the cluster's state directly on the lab's nodes.
record LabInspector(LabCluster cluster) {
  private static final String PSQL = "cd /; runuser -u postgres -- psql -XAt -v ON_ERROR_STOP=1 ";

  /// Returns the node that has the replicated file system mounted, or an empty string.
  String active() throws Exception {
    for (String node : List.of("alice", "bob")) {
      if (cluster.runIfUp(node, "mountpoint -q /mnt/pgsql-data && echo yes").equals("yes")) {
        return node;
      }
    }
    return "";
  }

  /// Waits until the cluster is healthy.
  void awaitHealthy(Duration deadline) throws Exception {
    // The first part waits on the node, because frequent logins would slow its recovery.
    String waitForDrbd =
        "timeout 15 sh -c 'until grep -qs Primary.*UpToDate/UpToDate /proc/drbd; do sleep 1; done'"
            + " && echo ready";
    await(
        "both nodes are healthy",
        deadline,
        () -> cluster.on("alice", waitForDrbd).equals("ready") && isHealthy());
  }

  /// Whether both nodes are online and in sync, and nothing blocks a failover.
  boolean isHealthy() throws Exception {
    return isHealthyOn("alice");
  }

  /// Whether the given node reports a healthy cluster.
  boolean isHealthyOn(String node) throws Exception {
    String seen =
        cluster.runIfUp(
            node, "crm_mon -1 -r; cat /proc/drbd; cibadmin --query --scope constraints");
    return seen.contains("Online: [ alice bob ]")
        && seen.matches("(?s).*filesystem\\s.*Started.*ipaddr\\s.*Started.*pgsql\\s.*Started.*")
        && seen.matches("(?s).*Promoted: \\[ \\w+ \\].*Unpromoted: \\[ \\w+ \\].*")
        && seen.contains("ds:UpToDate/UpToDate")
        && seen.contains("</constraints>")
        && !seen.contains("drbd-fence-by-handler")
        && !seen.contains("Failed Resource Actions")
        && (!cluster.protection().contains(LabProtection.WITNESS)
            || (recordIsSettledOn("alice") && recordIsSettledOn("bob")));
  }

  private boolean recordIsSettledOn(String node) throws Exception {
    return cluster
        .runIfUp(node, WitnessRecord.withSettledCheck("record_is_settled && echo yes"))
        .equals("yes");
  }

  /// Runs SQL once in the database `app`, and returns the output. It fails if psql does.
  String sql(String sql) throws Exception {
    return sqlIn("app", sql);
  }

  String sqlIn(String database, String sql) throws Exception {
    return cluster.runOrFail(
        requireActive(), PSQL + Shell.quote(List.of("-d", database, "-c", sql)));
  }

  /// Runs the statements of these files, which must all succeed.
  void load(String database, List<Path> files) throws Exception {
    var machines = new LabMachines(cluster.lab());
    for (Path file : files) {
      machines.run(requireActive(), PSQL + "-q -d " + Shell.quote(database), file);
    }
  }

  private String requireActive() throws Exception {
    String active = active();
    assertThat(active).as("the active node").isNotEmpty();
    return active;
  }

  /// Asserts that every acknowledged row exists.
  void assertNothingIsLost(ClientRun client) throws Exception {
    assertNothingIsLost(client, Instant.EPOCH);
  }

  /// Asserts that every row acknowledged since the given time exists.
  void assertNothingIsLost(ClientRun client, Instant since) throws Exception {
    // The client might still be writing, so read its acknowledgments before the table.
    Set<Long> lost = new TreeSet<>(client.acknowledgedSince(since));
    assertThat(lost).as("acknowledged").isNotEmpty();
    Set<Long> there =
        sql("SELECT n FROM client_rows").lines().map(Long::valueOf).collect(Collectors.toSet());
    int acknowledged = lost.size();
    lost.removeAll(there);
    log("rows acknowledged %d, lost %d".formatted(acknowledged, lost.size()));
    assertThat(lost).as("acknowledged and lost").isEmpty();
  }
}
