package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Every single fault on each node of a [FaultLab]. `-Dfutago.faults=REGEX` selects cells by name,
/// such as `postgres-frozen/active`.
@Tag("faults")
class FaultMatrixLabTest {
  @RegisterExtension static final FaultLab LAB = new FaultLab();

  @TestFactory
  Stream<DynamicTest> survivesEverySingleFault() {
    String selected = System.getProperty("futago.faults", ".*");
    List<MatrixCell> cells =
        share(MatrixCell.all().stream().filter(cell -> cell.name().matches(selected)).toList());
    assertThat(cells).as("cells that match " + selected).isNotEmpty();
    return cells.stream().map(cell -> DynamicTest.dynamicTest(cell.name(), () -> run(cell)));
  }

  /// With `-Dfutago.faults.share=2/5`, returns every fifth cell, beginning with the second.
  private static List<MatrixCell> share(List<MatrixCell> cells) {
    String[] share = System.getProperty("futago.faults.share", "1/1").split("/", -1);
    int first = Integer.parseInt(share[0]) - 1;
    int step = Integer.parseInt(share[1]);
    return IntStream.iterate(first, index -> index < cells.size(), index -> index + step)
        .mapToObj(cells::get)
        .toList();
  }

  private static void run(MatrixCell cell) throws Exception {
    LabCluster cluster = LAB.cluster();
    LAB.reports().awaitAllClear();
    try {
      new FaultTrial(cluster, cell, Optional.of(LAB.reports())).run();
    } catch (AssertionError | Exception failure) {
      LabCluster.log("| " + cell.name() + " | FAILED | " + failure.getMessage());
      cluster.keepEvidence(cell.name().replace('/', '-'));
      throw failure;
    }
  }
}
