package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Measures Futago's cluster under a write load, on two hosts in namespaces.
@Tag("benchmark")
class LoadBenchmark {
  private TwoHosts hosts;
  private Futago futago;
  private Pgbench pgbench;

  @BeforeEach
  void buildCluster() throws Exception {
    hosts = new TwoHosts();
    futago = new Futago(hosts);
    futago.build();
    futago.awaitHealthy();
    pgbench = new Pgbench(hosts, futago);
    pgbench.initialize();
  }

  @AfterEach
  void stopHosts() throws Exception {
    hosts.close();
  }

  /// `pgbench` fails if one of its sessions is interrupted.
  @Test
  void saturationCausesNoFailover() throws Exception {
    String server = futago.server();
    var duration = Duration.parse(System.getProperty("futago.load.duration", "PT1H"));

    log("%.0f tps for %s".formatted(pgbench.run(duration), duration));

    assertThat(futago.server()).isEqualTo(server);
    assertThat(hosts.host(futago.active()).sh("crm_mon -1 -f")).doesNotContain("fail-count");
  }
}
