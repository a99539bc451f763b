package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Shows that [RandomFaults] can fail.
@Tag("witness")
class UnprotectedRandomFaultsLabTest {
  @RegisterExtension private static final LabFixture LAB = new LabFixture(ClusterKind.UNPROTECTED);

  @Test
  void anUnprotectedClusterDoesNotSurvive() throws Exception {
    var faults = new RandomFaults(LAB.cluster());

    assertThatThrownBy(() -> faults.apply(1, 60))
        .isInstanceOf(AssertionError.class)
        .hasMessageFindingMatch("split brain|rows that are lost");
  }
}
