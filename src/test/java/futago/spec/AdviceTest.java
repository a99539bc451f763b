package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceTest {
  @ParameterizedTest
  @CsvSource({
    "false, false, false, false, one-link, add-witness",
    "true, false, false, false, two-links, add-witness",
    "true, true, false, true, switch, add-witness",
    "false, false, true, true, witness, add-link",
    "true, false, true, true, witness, enough",
    "true, true, true, true, watchdog-unknown, check-watchdog",
  })
  void oneThingIsAddedAfterTheOther(
      boolean link, boolean power, boolean witness, boolean safe, String survives, String next)
      throws Exception {
    Advice advice = Advice.of(SpecReader.parse(file(link, power, witness)));

    assertThat(advice.isSafe()).isEqualTo(safe);
    assertThat(advice.survives().key()).isEqualTo("spec.advice." + survives);
    assertThat(advice.next().key()).isEqualTo("spec.advice." + next);
  }

  @ParameterizedTest
  @CsvSource({
    "ON, watchdog, enough",
    "OFF, switch, add-watchdog",
    "UNSUPPORTED, switch, witness-alone"
  })
  void fenceDevicesAreEnoughOnlyWithAWatchdog(WatchdogUse watchdog, String survives, String next)
      throws Exception {
    Advice advice =
        Advice.of(SpecReader.parse(file(true, true, true)), PlatformName.DEBIAN_COROSYNC, watchdog);

    assertThat(advice.survives().key()).isEqualTo("spec.advice." + survives);
    assertThat(advice.next().key()).isEqualTo("spec.advice." + next);
  }

  @Test
  void whatAPlatformCannotHaveIsNotAdvised() {
    Advice advice = Advice.of(ExampleSpec.of(Optional.of(PlatformName.EL6_HEARTBEAT)));

    assertThat(advice.next().key()).isEqualTo("spec.advice.no-more");
  }

  private static String file(boolean link, boolean power, boolean witness) {
    List<String> nodes =
        Stream.of(1, 2)
            .map(node -> "{" + String.join(", ", node(node, link, power)) + "}")
            .toList();
    return "{\"name\": \"pgha\", \"nodes\": "
        + nodes
        + (witness ? ", \"witness\": {\"address\": \"192.168.137.9\"}" : "")
        + ", \"virtualIp\": {\"address\": \"192.168.137.201\"},"
        + " \"drbd\": {\"disk\": {\"device\": \"/dev/sdb1\"}},"
        + " \"postgresql\": {\"version\": \"15\"}}";
  }

  private static List<String> node(int node, boolean link, boolean power) {
    var parts = new ArrayList<String>();
    parts.add("\"name\": \"n%d\", \"interface\": \"eth0\"".formatted(node));
    parts.add("\"address\": \"192.168.137.10%d\"".formatted(node));
    if (link) {
      parts.add(
          "\"replication\": {\"address\": \"10.0.0.%d\", \"interface\": \"eth1\"}".formatted(node));
    }
    if (power) {
      parts.add(
          "\"fencing\": {\"agent\": \"fence_ipmilan\", \"options\": {\"ip\": \"192.168.137.1%d\"}}"
              .formatted(node));
    }
    return parts;
  }
}
