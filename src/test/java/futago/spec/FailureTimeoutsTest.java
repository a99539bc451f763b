package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailureTimeoutsTest {
  static Stream<FailureTimeouts> longPauses() {
    return IntStream.rangeClosed(5, 30).mapToObj(FailureTimeouts::new);
  }

  @Test
  void theDefaultKeepsTheReleasedTimeouts() {
    FailureTimeouts timeouts = FailoverSpec.DEFAULT.timeouts();

    assertThat(
            List.of(
                timeouts.tokenMillis(), timeouts.drbdPingSeconds(), timeouts.drbdTimeoutTenths()))
        .containsExactly(2500, 3, 25);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 10, 30})
  void theWitnessGivesUpANodeWhenThePauseEnds(int pauseSeconds) {
    assertThat(1.5 * new FailureTimeouts(pauseSeconds).witnessHeartbeatSeconds())
        .isBetween(pauseSeconds - 0.5, pauseSeconds + 0.5);
  }

  @ParameterizedTest
  @MethodSource("longPauses")
  void drbdGivesUpBeforeAPromotionOrABlockedSendRestartsItsTimer(FailureTimeouts timeouts) {
    int pingTenths = timeouts.drbdPingSeconds() * 10;

    assertThat(2 * pingTenths + timeouts.drbdPingTimeoutTenths())
        .isLessThanOrEqualTo(timeouts.tokenMillis() / 100);
    assertThat(pingTenths + timeouts.drbdPingTimeoutTenths())
        .isLessThan(timeouts.drbdTimeoutTenths());
  }

  /// Pacemaker shuts down if its wait is shorter than the watchdog timeout that it read at its
  /// start.
  @ParameterizedTest
  @MethodSource("longPauses")
  void anyPauseCanBeLoweredOnARunningClusterWithAWatchdog(FailureTimeouts timeouts) {
    assertThat(timeouts.watchdogSeconds())
        .isGreaterThan(timeouts.witnessSyncSeconds())
        .isLessThanOrEqualTo(FailureTimeouts.DEFAULT.watchdogWaitSeconds());
  }
}
