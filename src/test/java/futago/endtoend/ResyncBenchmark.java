package futago.endtoend;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Measures a resynchronization while a client writes, with this release's DRBD settings and with
/// those of c3a26aad in turn. `-Dfutago.resync.mibPerSecond=N` sets `drbd.resyncRate`. Far above
/// its default, the lab's disk is copied before the idle measurement ends.
@Tag("benchmark")
class ResyncBenchmark {
  private static final int ROUNDS = 3;
  private static final int SECONDS = 10;
  private static final int RATE = Integer.getInteger("futago.resync.mibPerSecond", 40);
  private static final String SET_RATE = "drbdsetup disk-options 0 --resync-rate=" + RATE + "M";
  private static final Map<String, String> SETTINGS =
      Map.of(
          "now", SET_RATE + " --c-min-rate=" + RATE / 2 + "M",
          "c3a26aad",
              "drbdadm net-options --max-buffers=2048 pgsql && " + SET_RATE + " --c-min-rate=250");

  /// Runs a command, and prints the resynchronization's MiB/s and the command's transactions per
  /// second.
  private static String measured(String command) {
    return """
    left() { sed -n 's/.*oos://p' /proc/drbd; }
    cd /; before=$(left); began=$(date +%%s%%3N)
    tps=$(%s | sed -n 's/^tps = \\([0-9]*\\).*/\\1/p')
    echo $(((before - $(left)) * 1000 / 1024 / ($(date +%%s%%3N) - began))) ${tps:-0}
    """
        .formatted(command);
  }

  private static final String WRITE =
      "runuser -u postgres -- /usr/lib/postgresql/*/bin/pgbench -n -c 2 -T %d -f /run/insert.sql"
          .formatted(SECONDS);

  @RegisterExtension private static final LabFixture LAB = new LabFixture(ClusterKind.RECOMMENDED);

  private final Map<String, Samples> results = new TreeMap<>();

  @Test
  void resyncWhileAClientWrites() throws Exception {
    LabCluster cluster = LAB.cluster();
    var inspector = new LabInspector(cluster);
    String active = inspector.active();
    inspector.sqlIn("postgres", "CREATE TABLE IF NOT EXISTS written (n int)");
    cluster.runOrFail(active, "echo 'INSERT INTO written VALUES (1)' >/run/insert.sql");
    for (int round = 0; round < ROUNDS; round++) {
      measure("no resync", active, WRITE);
      for (var setting : SETTINGS.entrySet()) {
        cluster.runOnBothOrFail(setting.getValue());
        cluster.runOrFail(
            active,
            "drbdadm invalidate-remote pgsql && timeout 90 sh -c 'until grep -q SyncSource"
                + " /proc/drbd; do sleep 0.3; done'");
        measure(setting.getKey() + ", busy", active, WRITE);
        measure(setting.getKey() + ", idle", active, "sleep " + SECONDS / 2);
        cluster.runOnBothOrFail("drbdadm adjust pgsql");
        inspector.awaitHealthy(RunningApplication.RECOVERY_TIMEOUT);
      }
    }
    results.forEach((name, samples) -> LabCluster.log("measured: " + name + ": " + samples));
    inspector.sqlIn("postgres", "DROP TABLE written");
  }

  private void measure(String name, String node, String command) throws Exception {
    String[] figures = LAB.cluster().runOrFail(node, measured(command)).split(" ", -1);
    results
        .computeIfAbsent(name + ", MiB/s", _ -> new Samples())
        .add(Double.parseDouble(figures[0]));
    results
        .computeIfAbsent(name + ", commits/s", _ -> new Samples())
        .add(Double.parseDouble(figures[1]));
  }
}
