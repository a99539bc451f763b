package futago.stage;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.Facts;
import futago.engine.StepState;
import futago.operation.build.Plans;
import futago.spec.PlatformName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which clusters get a watchdog, and in which order it is changed. PostgreSQL 17 stands for Debian
/// 13.
public class WatchdogPlanTest {
  private static final String SET_UP =
      "messaging.watchdog pacemaker.watchdog pacemaker.watchdog-level";
  private static final String TAKE_DOWN = "messaging.no-watchdog-level messaging.watchdog-stop";

  /// Returns the input for a cluster with fence devices and a witness.
  ///
  /// @param failover the fields of the `failover` section
  public static PlanInput input(
      int postgresql, String failover, boolean running, Optional<Integer> watchdogSeconds) {
    String json =
        """
        {"name": "pgha", "nodes": [%s, %s], "witness": {"address": "192.168.137.9"},
         "virtualIp": {"address": "192.168.137.201"}, "drbd": {"disk": {"device": "/dev/sdb"}},
         "postgresql": {"version": "%d"}, "failover": {%s}}
        """
            .formatted(node("alice", 1), node("bob", 2), postgresql, failover);
    PlanInput fresh = TalkFixture.input(PlatformName.DEBIAN_COROSYNC, _ -> json);
    var hosts =
        new HostFacts(
            Map.of(),
            Optional.empty(),
            running,
            AppliedSpec.NONE,
            Optional.empty(),
            Map.of(),
            false,
            watchdogSeconds,
            Optional.empty());
    return new PlanInput(
        fresh.spec(),
        fresh.act(),
        fresh.platform(),
        fresh.secrets(),
        running,
        running,
        false,
        fresh.alerts(),
        hosts);
  }

  private static String node(String name, int number) {
    return """
    {"name": "%1$s", "address": "192.168.137.10%2$d", "interface": "eth0",
     "fencing": {"agent": "fence_ipmilan", "options": {"ip": "192.168.137.1%2$d"}}}
    """
        .formatted(name, number);
  }

  private static List<String> ids(PlanInput input) {
    return Plans.installation(input).steps().stream().map(step -> step.id().value()).toList();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "a new cluster | 17 | '' | false | | " + SET_UP,
        "a new cluster on Debian 12 | 15 | '' | false | | ''",
        "a new cluster that declines | 17 | \"watchdog\": false | false | | ''",
        "a running cluster | 17 | '' | true | | ''",
        "a running cluster that asks | 17 | \"watchdog\": true | true | | " + SET_UP,
        "a cluster that has one | 17 | '' | true | 20 | " + SET_UP,
        "a cluster that gives it up | 17 | \"watchdog\": false | true | 20 | " + TAKE_DOWN
      })
  void plansTheWatchdog(
      String situation,
      int postgresql,
      String failover,
      boolean running,
      Integer seconds,
      String expected) {
    List<String> ids = ids(input(postgresql, failover, running, Optional.ofNullable(seconds)));

    assertThat(ids.stream().filter(id -> id.contains("watchdog")).collect(Collectors.joining(" ")))
        .as(situation)
        .isEqualTo(expected);
  }

  @Test
  void sbdIsStoppedWhileCorosyncGetsALongerTimeout() {
    assertThat(ids(input(17, "\"toleratedPauseSeconds\": 30", true, Optional.of(20))))
        .containsSubsequence(
            "messaging.no-watchdog-level",
            "messaging.watchdog-stop",
            "messaging.corosync",
            "messaging.watchdog",
            "messaging.start",
            "pacemaker.watchdog",
            "pacemaker.watchdog-level");
  }

  @Test
  void debian12RefusesARequestedWatchdog() {
    PlanInput input = input(15, "\"watchdog\": true", true, Optional.empty());

    StepState state =
        TalkFixture.step(input, "messaging.watchdog")
            .check(input.act(), new Facts("alice", Map.of()), Map.of());

    assertThat(state)
        .isInstanceOf(StepState.Conflict.class)
        .asString()
        .contains("watchdog-platform");
  }
}
