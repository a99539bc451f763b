package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.say;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// What is seen on the lab's nodes of the cluster that they have become.
record LabLooks(LabCluster cluster) {
  /// The node where the replicated file system is mounted, or nothing.
  String active() throws Exception {
    for (String node : List.of("alice", "bob")) {
      if (cluster.on(node, "mountpoint -q /mnt/pgsql-data && echo yes").equals("yes")) {
        return node;
      }
    }
    return "";
  }

  /// Waits until nothing is missing.
  void awaitWhole(Duration deadline) throws Exception {
    await("both are whole", deadline, this::isWhole);
  }

  /// Whether both nodes serve with the same data, and either may take over.
  boolean isWhole() throws Exception {
    return isWholeOn("alice");
  }

  /// Whether the given node reports that.
  boolean isWholeOn(String node) throws Exception {
    String seen =
        cluster.on(node, "crm_mon -1 -r; cat /proc/drbd; cibadmin --query --scope constraints");
    return seen.contains("Online: [ alice bob ]")
        && seen.matches("(?s).*filesystem\\s.*Started.*ipaddr\\s.*Started.*pgsql\\s.*Started.*")
        && seen.matches("(?s).*Promoted: \\[ \\w+ \\].*Unpromoted: \\[ \\w+ \\].*")
        && seen.contains("ds:UpToDate/UpToDate")
        && seen.contains("</constraints>")
        && !seen.contains("drbd-fence-by-handler")
        && !seen.contains("Failed Resource Actions");
  }

  /// What the database answers.
  String sql(String sql) throws Exception {
    return cluster.on(
        active(), "cd /; runuser -u postgres -- psql -XAt -d app -c " + Shell.quote(sql));
  }

  /// Every row that the client has been told is written is there.
  void nothingIsLost(ClientRun client) throws Exception {
    nothingIsLost(client, Instant.EPOCH);
  }

  /// Every row that the client has been told is written since that moment is there.
  void nothingIsLost(ClientRun client, Instant since) throws Exception {
    // The client may write on: first what it was told, then what is there.
    Set<Long> lost = new TreeSet<>(client.acknowledgedSince(since));
    assertThat(lost).as("acknowledged").isNotEmpty();
    Set<Long> there =
        sql("SELECT n FROM client_rows").lines().map(Long::valueOf).collect(Collectors.toSet());
    int acknowledged = lost.size();
    lost.removeAll(there);
    say("rows acknowledged %d, lost %d".formatted(acknowledged, lost.size()));
    assertThat(lost).as("acknowledged and lost").isEmpty();
  }
}
