package futago.report;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.reading.CapturedNode;
import futago.cluster.reading.Captures;
import futago.cluster.reading.ClusterNodes;
import futago.spec.ClusterSpec;
import futago.spec.SpecReader;
import futago.text.Texts;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the report says if `cluster.json` does not set `failover.watchdog`.
class WatchdogRiskTest {
  private static final String SPEC =
      """
      {"name": "pgha",
       "nodes": [
        {"name": "alice", "address": "192.168.137.101", "interface": "eth0",
         "fencing": {"agent": "fence_ipmilan", "options": {"ip": "10.0.0.1", "username": "admin"}}},
        {"name": "bob", "address": "192.168.137.102", "interface": "eth0",
         "fencing": {"agent": "fence_ipmilan", "options": {"ip": "10.0.0.2", "username": "admin"}}}],
       "witness": {"address": "192.168.137.103"},
       "virtualIp": {"address": "192.168.137.201", "prefix": 24},
       "drbd": {"disk": {"device": "/dev/sdb1"}},
       "postgresql": {"version": "15"}}
      """;

  @TempDir private Path state;

  @ParameterizedTest
  @CsvSource({
    "unit active;watchdog, the failover waits for the watchdog",
    "unit active, a dead fence device no longer blocks the failover",
    "'', to see whether the cluster has a watchdog"
  })
  void theNodesDecide(String guard, String expected) throws Exception {
    ClusterSpec spec = SpecReader.parse(SPEC);
    try (var nodes =
        new ClusterNodes(
            spec,
            host ->
                () ->
                    new CapturedNode(host.name(), Captures.DEBIAN_12, "healthy")
                        .says("guard", guard.replace(';', '\n')))) {
      var source = ReportSource.live(spec, nodes, state, InstantSource.system(), "Futago");

      Section risks =
          RiskSection.of(source, new ReportTexts(Texts.in(Locale.ENGLISH), ZoneOffset.UTC));

      assertThat(risks.toString()).contains(expected);
    }
  }
}
