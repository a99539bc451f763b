package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClientAccess;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Tone;
import futago.cluster.reading.HistoryReader;
import futago.cluster.reading.Situation;
import futago.text.Texts;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Successful fencing is named, and is not mistaken for an outage.
class FencingTest {
  private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);
  private static final Duration JUST_NOW = Duration.ofSeconds(20);
  private static final PollMemory WAS_HEALTHY =
      PollMemory.NONE.after(Situation.of(List.of("pacemaker-2.1.5 healthy")).status());

  private static String headline(ClusterStatus status, PollMemory past) {
    return ENGLISH.format(ClusterHealth.of(status, past.after(status)).headline().summary().what());
  }

  @Test
  void theHeadlineNamesTheFencingOfTheStandby() {
    ClusterStatus status = FencedCluster.fenced(JUST_NOW);

    assertThat(headline(status, WAS_HEALTHY))
        .isEqualTo("alice fenced bob. The database kept running.");
    assertThat(headline(status, PollMemory.NONE))
        .isEqualTo("alice fenced bob. The database is running on alice.");
  }

  @Test
  void oldFencingDoesNotExplainWhyANodeIsOfflineNow() {
    ClusterStatus lastMonth = FencedCluster.fenced(Duration.ofDays(30));
    PollMemory rejoined = PollMemory.NONE.after(FencedCluster.recovered(JUST_NOW));

    assertThat(headline(lastMonth, PollMemory.NONE)).doesNotContain("fenced");
    assertThat(headline(FencedCluster.fenced(JUST_NOW), rejoined)).doesNotContain("fenced");
    assertThat(new StatusText(ENGLISH::format, ZoneOffset.UTC).lines(lastMonth))
        .anyMatch(line -> line.startsWith("  last fencing: alice fenced bob at 20"));
  }

  @ParameterizedTest
  @CsvSource({"reboot, failed", "reboot, pending", "on, success"})
  void otherEventsAreNotFencing(String action, String result) {
    assertThat(Fencing.latest(FencedCluster.withEvent(action, result, JUST_NOW))).isEmpty();
  }

  @Test
  void aWaitForTheWatchdogIsNotFencing() {
    Instant now = FencedCluster.fenced(Duration.ZERO).taken();

    assertThat(Fencing.latest(FencedCluster.withWatchdog(now))).isPresent();
    assertThat(Fencing.latest(FencedCluster.withWatchdog(now.minusSeconds(3600)))).isEmpty();
  }

  @Test
  void theFailedCheckOfAFencedNodeIsNoOutage() {
    ClusterStatus status = FencedCluster.stillCutOff(true);
    ClusterHealth health = ClusterHealth.of(status, WAS_HEALTHY.after(status));

    assertThat(status.clientAccess()).isEqualTo(ClientAccess.WRITABLE);
    assertThat(health.critical()).isFalse();
    assertThat(ServiceState.toneOf(health.headline(), status)).isNotEqualTo(Tone.BAD);
    assertThat(health.findings())
        .map(finding -> ENGLISH.format(finding.remedy()))
        .noneMatch(remedy -> remedy.contains("write to only one node"));
  }

  @Test
  void oldFencingDoesNotSilenceAStandbyWhosePacemakerIsStopped() {
    assertThat(FencedCluster.stoppedAndBlocked(Duration.ofDays(30)).clientAccess())
        .isEqualTo(ClientAccess.PARTIAL);
    assertThat(FencedCluster.stoppedAndBlocked(JUST_NOW).clientAccess())
        .isEqualTo(ClientAccess.WRITABLE);
  }

  @Test
  void theSamePartitionWithoutProtectionIsCritical() {
    ClusterStatus status = FencedCluster.stillCutOff(false);

    assertThat(status.clientAccess()).isEqualTo(ClientAccess.PARTIAL);
    assertThat(ClusterHealth.of(status).critical()).isTrue();
  }

  @Test
  void theHistoryListsFencingWithAndWithoutAnOutage() {
    String bob =
        """
        500 cause fenced alice
        1000 check ok false ok
        2000 check no-answer false ok
        2001 cause node-lost alice
        2012 check ok true ok
        2006 cause fenced alice
        5000 cause fenced alice
        9000 now
        """;

    History history =
        History.of(
            HistoryReader.parse(
                List.of("alice", "bob"), Map.of("bob", bob), List.of(), Instant.EPOCH));

    assertThat(history.incidents())
        .map(incident -> ENGLISH.format(incident.describe()))
        .containsExactly(
            "bob fenced alice.",
            "alice failed. bob fenced alice. Down for 12 s. The database moved to bob.",
            "bob fenced alice. The database kept running.");
    assertThat(history.availability().getFirst().downSeconds()).isEqualTo(12);
  }
}
