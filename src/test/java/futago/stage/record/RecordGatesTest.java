package futago.stage.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// What `futago-record` answers to DRBD and to PostgreSQL's agent. Each scenario begins with two
/// connected holders, of which alice is the Primary. After the handler's status 4, DRBD goes on
/// alone; after 6, it marks its own disk as outdated; after 1, it does neither.
@Tag("tools")
class RecordGatesTest {
  @TempDir private Path directory;

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/record/gates.csv", delimiter = '|')
  void decides(String situation, String scenario, String expected) throws Exception {
    assertThat(new RecordCluster(directory).run(RecordCluster.FAST, "seed; " + scenario))
        .as(situation)
        .isEqualTo(Objects.requireNonNullElse(expected, ""));
  }
}
