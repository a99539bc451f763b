package futago.endtoend;

import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Pauses the active virtual machine, as a snapshot or VM backup does. The peer considers it dead.
/// When it resumes, it is unaware of that and might still send pending acknowledgments.
class PausedNodeLabTest extends DoubleFailure {
  @RegisterExtension static final LabFixture LAB = new LabFixture(ClusterKind.UNPROTECTED);

  PausedNodeLabTest() {
    super(LAB);
  }

  /// The pauses end just before the failover and long after it.
  @ParameterizedTest
  @ValueSource(ints = {12, 60})
  void theActiveNodeIsPaused(int seconds) throws Exception {
    String active = inspector.active();
    try (ClientRun client = startWriting(20)) {
      new VirtualMachine(cluster.lab(), active).whilePaused(() -> TimeUnit.SECONDS.sleep(seconds));
      awaitRecovery("the active node slept for " + seconds + " s", client, Instant.now());
    }
  }
}
