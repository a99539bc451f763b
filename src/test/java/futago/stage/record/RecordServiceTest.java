package futago.stage.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// The services of both nodes, with each other and with the witness.
@Tag("tools")
class RecordServiceTest {
  private static final String DONE = "; echo done";

  @TempDir private Path directory;

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/record/service.csv", delimiter = '|')
  void behaves(String situation, String scenario) throws Exception {
    assertThat(new RecordCluster(directory).run(RecordCluster.FAST, scenario + DONE))
        .as(situation)
        .isEqualTo("done");
  }

  /// A hang takes longest to notice, and this one begins just after the standby's request.
  @Test
  void theActiveNodeHasLeaveWithinThirtySeconds() throws Exception {
    String scenario =
        """
        start_cluster
        rm $MACHINES/bob/run/futago-record/standing
        await has bob run/futago-record/standing
        signal_witness STOP
        began=$(now)
        await has_leave alice
        echo $(($(now) - began))
        """;

    String seconds = new RecordCluster(directory).run(RecordCluster.REAL_TIME, scenario);

    assertThat(seconds).asInt().isBetween(12, 30);
  }
}
