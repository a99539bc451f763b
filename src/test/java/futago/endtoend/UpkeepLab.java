package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A real cluster under a writing client, for the tests of `update` and `grow`.
final class UpkeepLab {
  static final Duration LONG = Duration.ofMinutes(15);

  /// A longer pause between two commits counts as an outage.
  private static final Duration OUTAGE = Duration.ofSeconds(2);

  final LabCluster cluster;
  final LabInspector inspector;
  private Optional<ClientRun> client = Optional.empty();

  UpkeepLab(LabFixture fixture) {
    cluster = fixture.cluster();
    inspector = new LabInspector(cluster);
  }

  /// Runs one of the scripts in the test resources on a node.
  void runScript(String node, String name, String... arguments) throws Exception {
    String script = Files.readString(Path.of("src/test/resources/endtoend", name));
    cluster.runOrFail(
        node,
        Shell.quote(
            Stream.concat(Stream.of("sh", "-c", script, name), Stream.of(arguments)).toList()));
  }

  void startClient() throws Exception {
    inspector.awaitHealthy(LONG);
    inspector.sql("DROP TABLE IF EXISTS client_rows");
    client = Optional.of(cluster.startClient());
    awaitCommit();
  }

  void awaitCommit() throws Exception {
    Instant now = Instant.now();
    LabCluster.await(
        "the client commits", LONG, () -> client.orElseThrow().servedSince(now).isPresent());
  }

  /// Returns the outages that the client has seen since that time.
  List<Duration> outagesSince(Instant start) throws Exception {
    awaitCommit();
    List<Instant> writes = client.orElseThrow().oracle().writes();
    List<Duration> outages =
        IntStream.range(1, writes.size())
            .filter(i -> writes.get(i).isAfter(start))
            .mapToObj(i -> Duration.between(writes.get(i - 1), writes.get(i)))
            .filter(pause -> pause.compareTo(OUTAGE) > 0)
            .toList();
    LabCluster.log("outages: " + outages);
    return outages;
  }

  void assertHealthyWithoutLoss() throws Exception {
    inspector.awaitHealthy(LONG);
    awaitCommit();
    inspector.assertNothingIsLost(client.orElseThrow());
  }

  /// Runs `futago`, asserts its exit status and returns its output.
  String exitsWith(int status, Path spec, String command, String... options) throws Exception {
    LabCluster.Result result = cluster.futago(LabCluster.words(command, spec, options));
    assertThat(result.status()).as(result.output()).isEqualTo(status);
    return result.output();
  }

  void close() throws Exception {
    if (client.isPresent()) {
      client.get().close();
    }
  }
}
