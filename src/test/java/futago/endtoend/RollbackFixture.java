package futago.endtoend;

import static futago.endtoend.LabCluster.await;
import static futago.endtoend.RunningApplication.RECOVERY_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import futago.practice.lab.Lab;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.json.JsonMapper;

/// What the lab tests of rollback detection share. Each test starts with a healthy cluster, to
/// which a client is writing.
@Tag("faults")
@ExtendWith(StopAtFirstFailure.class)
abstract class RollbackFixture {
  @RegisterExtension static final FaultLab LAB = new FaultLab();

  /// Every English message about a rollback has these words.
  static final String ROLLBACK_WORDS = "back in time";

  Lab lab;
  LabMachines machines;
  LabInspector inspector;
  RollbackTrial trial;
  ClientRun writer;
  String active;
  String standby;
  Instant start;

  @BeforeEach
  void startWriting(TestInfo test) throws Exception {
    LabCluster.log(
        "=== " + test.getTestMethod().orElseThrow().getName() + " " + test.getDisplayName());
    lab = LAB.cluster().lab();
    machines = new LabMachines(lab);
    inspector = new LabInspector(LAB.cluster());
    var client = new ApplicationClient(lab::insideCommand, lab.settings().network().virtualIp());
    trial = new RollbackTrial(lab, machines, client);
    awaitRedundancy();
    client.query("app", "DROP TABLE IF EXISTS client_rows");
    start = Instant.now();
    writer = LAB.cluster().startClient();
    awaitWrites();
  }

  @AfterEach
  void stopWriting() throws Exception {
    if (writer != null) {
      writer.close();
    }
  }

  /// Also notes the nodes' roles.
  void awaitRedundancy() throws Exception {
    awaitDrbd("alice", "Primary.* ds:UpToDate/UpToDate");
    inspector.awaitHealthy(RECOVERY_TIMEOUT);
    active = inspector.active();
    standby = peerOf(active);
  }

  void awaitWrites() throws Exception {
    Instant now = Instant.now();
    await("the client writes", RECOVERY_TIMEOUT, () -> writer.servedSince(now).isPresent());
  }

  /// The loop runs on the node, because frequent logins would slow its recovery.
  void awaitDrbd(String node, String pattern) throws Exception {
    String wait =
        "timeout 20 sh -c 'until grep -sE \"%s\" /proc/drbd; do sleep 0.5; done'"
            .formatted(pattern);
    await(
        node + " shows " + pattern,
        RECOVERY_TIMEOUT,
        () -> machines.tryRun(node, wait).isPresent());
  }

  static String peerOf(String node) {
    return node.equals("alice") ? "bob" : "alice";
  }

  LabCluster.Result futago(String command, String... options) throws Exception {
    return LAB.cluster().futago(LabCluster.words(command, LAB.spec(), options));
  }

  String succeeds(String command, String... options) throws Exception {
    LabCluster.Result result = futago(command, options);
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }

  /// The exit status of `status` is 0 for a degraded cluster too.
  boolean statusIsHealthy() throws Exception {
    String output = futago("status", "--json").output();
    return JsonMapper.shared()
        .readTree(output.substring(output.indexOf('{')))
        .at("/health/whole")
        .asBoolean();
  }

  List<String> rollbackAlerts() {
    return LAB.alertsSince(start).stream().filter(text -> text.contains(ROLLBACK_WORDS)).toList();
  }
}
