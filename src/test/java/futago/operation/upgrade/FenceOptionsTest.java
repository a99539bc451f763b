package futago.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Finding;
import futago.spec.ExampleSpec;
import futago.spec.FencingSpec;
import futago.spec.PlatformName;
import futago.stage.FenceDevice;
import futago.text.Texts;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FenceOptionsTest {
  private static final String METADATA =
      """
      <resource-agent><parameters>
        <parameter name="ip" required="1" obsoletes="ipaddr"></parameter>
        <parameter name="ipaddr" required="1" deprecated="1"></parameter>
        <parameter name="ipport" required="0" obsoletes="udpport"></parameter>
        <parameter name="udpport" required="0" deprecated="1"></parameter>
      </parameters></resource-agent>
      """;

  @Test
  void theFormerNameOfARequiredOptionIsAnObstacle() {
    assertThat(obstacle(Map.of("ipaddr", "192.0.2.1")).map(Finding::what))
        .map(Texts.in(Locale.ENGLISH)::format)
        .hasValueSatisfying(
            text -> assertThat(text).contains("alice", "\"ipaddr\" must be given", "\"ip\""));
  }

  @Test
  void theFormerNameOfAnOptionalOneIsNot() {
    assertThat(obstacle(Map.of("ip", "192.0.2.1", "udpport", "161"))).isEmpty();
  }

  private static Optional<Finding> obstacle(Map<String, String> options) {
    var device =
        new FenceDevice(
            ExampleSpec.template(PlatformName.DEBIAN_COROSYNC).nodes().getFirst(),
            new FencingSpec("fence_apc_snmp", new TreeMap<>(options), Optional.empty()));
    return FenceOptions.obstacle(device, METADATA);
  }
}
