package futago.simulator;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Installs, uses and removes the witness's record on simulated hosts. The table has the format of
/// those of [ClusterLivesTest].
@Tag("slow")
@Timeout(240)
class RecordLivesTest {
  @RegisterExtension private static final BuiltClusters CLUSTERS = new BuiltClusters();

  static Stream<Arguments> cases() {
    return Cases.of(Path.of("src/test/resources/simulator/record/record.txt"));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void comeToWhatTheTableSays(String lines) throws Exception {
    try (var life = new ClusterLife(CLUSTERS)) {
      new WorldCase(life).follow(lines);
    }
  }
}
