package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A real cluster in which tests can inject faults. It has a replication network and alerts, and
/// neither fence devices nor a witness. Options:
/// - `-Dfutago.lab.snapshot=NAME` uses a [LabSnapshot];
/// - `-Dfutago.lab.builtBy=COMMAND` builds the cluster with an older `futago` first;
/// - `-Dfutago.lab.reuse=NAME` leaves that lab up, and builds the cluster only if it is down.
final class FaultLab implements BeforeAllCallback, AfterAllCallback {
  private static final String REUSED = System.getProperty("futago.lab.reuse", "");
  private static final String GATEWAY = "192.168.137.1";

  private static final String WEBHOOK_PORT = "8099";
  private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(10);

  private LabCluster cluster;
  private JsonLines webhook;
  private Optional<JsonLines> status = Optional.empty();

  LabCluster cluster() {
    return cluster;
  }

  /// Starts watching the status, if that has not been done.
  LabReports reports() throws Exception {
    if (status.isEmpty()) {
      ProcessBuilder watch =
          cluster.background(LabCluster.words("status", spec(), "--watch", "--json"));
      status = Optional.of(new JsonLines(watch, json -> json.path("health")));
    }
    return new LabReports(webhook, status.get());
  }

  /// Returns the texts of the alerts that have arrived.
  List<String> alertsSince(Instant moment) {
    return webhook.since(moment).stream().map(line -> line.json().path("text").asString()).toList();
  }

  private void startWebhook() throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        List.of(
            java,
            "-cp",
            System.getProperty("java.class.path"),
            AlertSink.class.getName(),
            GATEWAY,
            WEBHOOK_PORT);
    webhook = new JsonLines(new ProcessBuilder(cluster.lab().insideCommand(command)), json -> json);
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    cluster = new LabCluster(REUSED.isEmpty() ? "faults" : REUSED);
    cluster.protect(List.of(LabProtection.NETWORK));
    if (!REUSED.isEmpty() && cluster.lab().status().ready()) {
      startWebhook();
      return;
    }
    boolean isRestored = LabSnapshot.restoreOrStartBlank(cluster.lab());
    startWebhook();
    if (!isRestored) {
      build();
    }
    new LabInspector(cluster).awaitHealthy(BOOT_TIMEOUT);
    if (isRestored) {
      apply();
    }
  }

  private void build() throws Exception {
    String prepare = Files.readString(Path.of("src/test/resources/endtoend/prepare-node.sh"));
    cluster.runOnBothOrFail(Shell.quote(List.of("sh", "-c", prepare, "prepare", GATEWAY)));
    String older = System.getProperty("futago.lab.builtBy", "");
    if (!older.isEmpty()) {
      LabCluster.Result built = cluster.release(Path.of(older), LabCluster.words("apply", spec()));
      assertThat(built.status()).as(built.output()).isZero();
    }
    apply();
    LabSnapshot.saveIfRequested(cluster.lab());
  }

  private void apply() throws Exception {
    LabCluster.Result result = cluster.futago(LabCluster.words("apply", spec(), "--yes"));
    assertThat(result.status()).as(result.output()).isZero();
  }

  /// Writes the cluster's `cluster.json`.
  Path spec() throws Exception {
    var spec = (ObjectNode) JsonMapper.shared().readTree(Files.readString(cluster.spec()));
    spec.withObject("/drbd/disk").put("device", "/dev/mapper/data");
    spec.putArray("alerts")
        .addObject()
        .put("webhook", "http://" + GATEWAY + ":" + WEBHOOK_PORT + "/alerts");
    return Files.writeString(cluster.spec().resolveSibling("faults.json"), spec.toPrettyString());
  }

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    status.ifPresent(JsonLines::close);
    Optional.ofNullable(webhook).ifPresent(JsonLines::close);
    if (REUSED.isEmpty()) {
      cluster.lab().down(false);
    }
  }
}
