package futago.endtoend;

import static futago.endtoend.LabCluster.log;
import static org.assertj.core.api.Assertions.assertThat;

import futago.endtoend.Outages.Failure;
import futago.spec.ClusterSpec;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.SpecWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the real stack of {@link FailoverTest} with an IPv6-only configuration.
@Tag("failover")
class Ipv6FailoverTest {
  @TempDir private Path directory;

  @Test
  void anIpv6ClusterFailsOverWithAllRows() throws Exception {
    String example =
        SpecWriter.write(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)))
            .replace("\"prefix\": 24", "\"prefix\": 64")
            .replace("192.168.137.0/24", "fd00::/64");
    ClusterSpec spec = SpecReader.parse(TwoHosts.toIpv6(example));
    try (var hosts = new TwoHosts()) {
      var futago = new Futago(hosts, spec);
      futago.build();
      futago.awaitHealthy();
      // The virtual IP must not become the host's source address.
      String active = futago.active();
      assertThat(hosts.host(active).sh("ip route get fd00::1"))
          .contains("src " + (active.equals("alice") ? "fd00::101" : "fd00::102"));

      try (var outages = new Outages(hosts, futago, directory)) {
        for (Failure failure : List.of(Failure.SWITCHOVER, Failure.POWER_OFF)) {
          Duration outage = outages.after(failure);
          log(failure + ": nothing served for " + outage.toMillis() + " ms");
        }
        Outages.Rows rows = outages.rows();
        assertThat(rows.lost()).isEmpty();
        assertThat(rows.acknowledged()).isPositive();
      }
    }
  }
}
