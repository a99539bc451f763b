package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What replication costs on the lab's machines: `pgbench` against three servers on the active
/// node, in alternating runs.
@Tag("benchmark")
class ReplicationCostBenchmark {
  @RegisterExtension static final FaultLab LAB = new FaultLab();

  private static final Path SCRIPT = Path.of("src/test/resources/endtoend/replication-cost.sh");
  private static final Map<String, String> REPLICATION_ADDRESS =
      Map.of("alice", "10.77.0.101", "bob", "10.77.0.102");
  private static final int RUNS = 3;
  private static final int SECONDS = 8;

  private enum Storage {
    PLAIN_DISK("/var/tmp/cost-plain", 5441),
    DRBD("/mnt/pgsql-data/cost", 5442),
    SYNCHRONOUS_STREAMING("/var/tmp/cost-streaming", 5443);

    private final String directory;
    private final int port;

    Storage(String directory, int port) {
      this.directory = directory;
      this.port = port;
    }
  }

  @Test
  void throughputWithEachKindOfReplication() throws Exception {
    String active = new LabInspector(LAB.cluster()).active();
    try {
      createServers(active);
      compare(active, 1);
      compare(active, 8);
    } finally {
      for (Storage storage : Storage.values()) {
        call(active, "remove", storage.directory);
        LAB.cluster().runOrFail(active, "rm -rf " + storage.directory);
      }
      call(TwoHosts.peerOf(active), "remove", Storage.SYNCHRONOUS_STREAMING.directory);
    }
  }

  private static void createServers(String active) throws Exception {
    for (Storage storage : Storage.values()) {
      LAB.cluster().runOrFail(active, "install -d -o postgres -m 700 " + storage.directory);
      assertThat(call(active, "create", storage.directory, storage.port)).isEmpty();
    }
    Storage streaming = Storage.SYNCHRONOUS_STREAMING;
    String primary = REPLICATION_ADDRESS.get(active);
    String standby = TwoHosts.peerOf(active);
    assertThat(call(standby, "follow", streaming.directory, streaming.port, primary)).isEmpty();
    assertThat(call(active, "require_standby", streaming.port)).isEmpty();
    await(
        "the standby is synchronous",
        Duration.ofMinutes(2),
        () -> call(active, "standby_state", streaming.port).equals("sync"));
    LAB.cluster().runOnBothOrFail("sync");
  }

  private static void compare(String active, int clients) throws Exception {
    Map<Storage, List<Double>> results = new EnumMap<>(Storage.class);
    for (int run = 0; run < RUNS; run++) {
      for (Storage storage : Storage.values()) {
        String throughput = call(active, "measure", storage.port, clients, SECONDS);
        results.computeIfAbsent(storage, _ -> new ArrayList<>()).add(Double.valueOf(throughput));
      }
    }
    results.forEach((storage, runs) -> {
      List<Double> sorted = runs.stream().sorted().toList();
      log(
          "| %s, %d clients | %.0f tps (%.0f to %.0f) |"
              .formatted(
                  storage, clients, sorted.get(RUNS / 2), sorted.getFirst(), sorted.getLast()));
    });
  }

  private static String call(String node, String function, Object... arguments) throws Exception {
    var command = new ArrayList<>(List.of("runuser", "-u", "postgres", "--", "bash", "-c"));
    command.addAll(List.of(Files.readString(SCRIPT), "replication-cost", function));
    for (Object argument : arguments) {
      command.add(argument.toString());
    }
    return LAB.cluster().on(node, Shell.quote(command));
  }
}
