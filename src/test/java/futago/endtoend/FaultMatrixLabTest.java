package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Every single fault on each node of a real cluster that has a replication network and neither
/// fence devices nor a witness. Options:
/// - `-Dfutago.faults=REGEX` selects cells by name, such as `postgres-frozen/active`;
/// - `-Dfutago.lab.builtBy=COMMAND` builds the cluster with an older `futago` first;
/// - `-Dfutago.lab.reuse=NAME` uses the cluster in a lab that is up, and leaves it up.
@Tag("faults")
class FaultMatrixLabTest {
  private static final String REUSED = System.getProperty("futago.lab.reuse", "");
  private static final String GATEWAY = "192.168.137.1";

  private static LabCluster cluster;

  @BeforeAll
  static void buildCluster() throws Exception {
    cluster = new LabCluster(REUSED.isEmpty() ? "faults" : REUSED);
    cluster.protect(List.of(LabProtection.NETWORK));
    if (!REUSED.isEmpty()) {
      return;
    }
    cluster.lab().down(false);
    cluster.lab().up();
    String prepare = Files.readString(Path.of("src/test/resources/endtoend/prepare-node.sh"));
    cluster.mustOnBoth(Shell.quote(List.of("sh", "-c", prepare, "prepare", GATEWAY)));
    // Nothing receives the alerts, so the step that tests their delivery is left out.
    String[] apply = LabCluster.words("apply", spec(), "--until", "alert.service");
    String older = System.getProperty("futago.lab.builtBy", "");
    if (!older.isEmpty()) {
      LabCluster.Result built = cluster.release(Path.of(older), apply);
      assertThat(built.status()).as(built.output()).isZero();
    }
    LabCluster.Result result = cluster.futago(apply);
    assertThat(result.status()).as(result.output()).isZero();
  }

  private static Path spec() throws Exception {
    var spec = (ObjectNode) JsonMapper.shared().readTree(Files.readString(cluster.spec()));
    spec.withObject("/drbd/disk").put("device", "/dev/mapper/data");
    spec.putArray("alerts").addObject().put("webhook", "http://" + GATEWAY + ":9/unused");
    return Files.writeString(cluster.spec().resolveSibling("faults.json"), spec.toPrettyString());
  }

  @AfterAll
  static void stopLab() throws Exception {
    if (REUSED.isEmpty()) {
      cluster.lab().down(false);
    }
  }

  @TestFactory
  Stream<DynamicTest> survivesEverySingleFault() {
    String selected = System.getProperty("futago.faults", ".*");
    List<MatrixCell> cells =
        MatrixCell.all().stream().filter(cell -> cell.name().matches(selected)).toList();
    assertThat(cells).as("cells that match " + selected).isNotEmpty();
    return cells.stream().map(cell -> DynamicTest.dynamicTest(cell.name(), () -> run(cell)));
  }

  private static void run(MatrixCell cell) throws Exception {
    new LabLooks(cluster).awaitWhole(Duration.ofMinutes(5));
    try {
      new FaultTrial(cluster, cell).run();
    } catch (AssertionError | Exception failure) {
      LabCluster.say("| " + cell.name() + " | FAILED | " + failure.getMessage());
      cluster.keepEvidence();
      throw failure;
    }
  }
}
