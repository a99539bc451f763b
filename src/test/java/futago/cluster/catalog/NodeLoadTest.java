package futago.cluster.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.sql.Rows;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeLoadTest {
  @Test
  void theLoadIsTheChangeBetweenTwoSamples() throws Exception {
    String output =
        """
        {"kind":"node","processors":4,"totalKib":4000,"availableKib":3000}
        {"kind":"sample","busyTicks":9000,"idleTicks":100,"diskMillis":7000}
        {"kind":"sample","busyTicks":9020,"idleTicks":280,"diskMillis":7450}
        """;

    assertThat(NodeLoad.of(Rows.of(output.lines().toList())))
        .isEqualTo(new NodeLoad(4, 10, 4_096_000, 25, Optional.of(90)));
  }
}
