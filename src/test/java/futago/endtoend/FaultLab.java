package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A real cluster in which tests can inject faults. It has a replication network and alerts, and
/// neither fence devices nor a witness.
final class FaultLab extends LabFixture {
  private static final String GATEWAY = "192.168.137.1";

  private static final String WEBHOOK_PORT = "8099";

  private JsonLines webhook;
  private Optional<JsonLines> status = Optional.empty();

  FaultLab() {
    super(ClusterKind.FAULTS);
  }

  /// Starts watching the status, if that has not been done.
  LabReports reports() throws Exception {
    if (status.isEmpty()) {
      ProcessBuilder watch =
          cluster().background(LabCluster.words("status", spec(), "--watch", "--json"));
      status = Optional.of(new JsonLines(watch, json -> json.path("health")));
    }
    return new LabReports(webhook, status.get());
  }

  /// Returns the texts of the alerts that have arrived.
  List<String> alertsSince(Instant moment) {
    return webhook.since(moment).stream().map(line -> line.json().path("text").asString()).toList();
  }

  static JsonLines startWebhook(LabCluster cluster) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        List.of(
            java,
            "-cp",
            System.getProperty("java.class.path"),
            AlertSink.class.getName(),
            GATEWAY,
            WEBHOOK_PORT);
    return new JsonLines(new ProcessBuilder(cluster.lab().insideCommand(command)), json -> json);
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    super.beforeAll(context);
    if (LabCluster.OLDER_RELEASE.isPresent()) {
      LabCluster.Result result = cluster().futago(LabCluster.words("apply", spec(), "--yes"));
      assertThat(result.status()).as(result.output()).isZero();
    }
  }

  static void build(LabCluster cluster) throws Exception {
    var machines = new LabMachines(cluster.lab());
    LabMachines.inParallel(
        cluster.lab().settings().nodeNames(),
        node -> machines.runScript(node, "prepare-node.sh", GATEWAY));
    try (var _ = startWebhook(cluster)) {
      cluster.build(spec(cluster), LabCluster.PASSWORDS);
    }
  }

  /// Writes the cluster's `cluster.json`.
  Path spec() throws Exception {
    return spec(cluster());
  }

  private static Path spec(LabCluster cluster) throws Exception {
    var spec = (ObjectNode) JsonMapper.shared().readTree(Files.readString(cluster.spec()));
    spec.withObject("/drbd/disk").put("device", "/dev/mapper/data");
    // Leaves time for a second fault during a full resynchronization.
    spec.withObject("/drbd").put("resyncRate", "40M");
    spec.putArray("alerts")
        .addObject()
        .put("webhook", "http://" + GATEWAY + ":" + WEBHOOK_PORT + "/alerts");
    return Files.writeString(cluster.spec().resolveSibling("faults.json"), spec.toPrettyString());
  }

  @Override
  void startClients() throws IOException {
    webhook = startWebhook(cluster());
  }

  @Override
  void stopClients() {
    status.ifPresent(JsonLines::close);
    status = Optional.empty();
    Optional.ofNullable(webhook).ifPresent(JsonLines::close);
  }
}
