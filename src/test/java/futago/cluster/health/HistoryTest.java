package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import futago.cluster.model.OutageCause;
import futago.cluster.reading.HistoryReader;
import futago.text.Texts;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests deriving incidents and availability from both nodes' logs. Log timestamps are in seconds.
class HistoryTest {
  private static final String ALICE_ACTIVE = "1000 check denied true ok\n1002 check ok true ok\n";
  private static final String BOB_STANDBY =
      "1000 check no-answer false ok\n1002 check ok false ok\n";
  private static final String BOB_TAKES_OVER =
      BOB_STANDBY
          + "5000 check no-answer false ok\n"
          + "5005 check no-answer true ok\n"
          + "5006 check ok true ok\n"
          + "5007 cause node-lost alice\n";

  private static History history(String alice, String bob, long now) {
    String end = now + " now\n";
    Map<String, String> logs =
        Map.of("alice", alice.isEmpty() ? "" : alice + end, "bob", bob + end);
    return History.of(HistoryReader.parse(List.of("alice", "bob"), logs, List.of(), Instant.EPOCH));
  }

  private static List<String> words(History history) {
    return history.incidents().stream()
        .map(incident -> Texts.in(Locale.ENGLISH).format(incident.describe()))
        .toList();
  }

  @Test
  void aPowerLossIsTheSameWithAndWithoutTheDeadNodesLog() {
    for (String alice : List.of("", ALICE_ACTIVE + "4970 off\n5100 check ok false ok\n")) {
      History history = history(alice, BOB_TAKES_OVER, 11_002);

      assertThat(words(history))
          .containsExactly("alice failed. Down for 6 s. The database moved to bob.");
      assertThat(history.incidents().getFirst().start()).isEqualTo(Instant.ofEpochSecond(5000));
      assertThat(history.availability().getFirst()).isEqualTo(new Uptime(30, 10_000, 6));
      assertThat(history.availability().getFirst().percent()).contains(new BigDecimal("99.9400"));
    }
  }

  @Test
  void anOutageThatOnlyTheMissingLogHasSeenGetsNoDuration() {
    String active = "1000 check ok true ok\n4970 off\n";

    assertThat(words(history("", active + "5100 check ok false ok\n", 6000)))
        .singleElement(STRING)
        .contains("The downtime is in the other node's log");
    assertThat(
            words(
                history(
                    "", active + "5100 check no-answer false ok\n5130 check ok true ok\n", 6000)))
        .singleElement(STRING)
        .contains("Down for at least 30 s");
  }

  @Test
  void theTestsOfTheBuildAreNoOutageAndCostNoAvailability() {
    History history =
        history(
            ALICE_ACTIVE
                + "2000 check no-answer false ok\n"
                + "2001 cause build-test -\n"
                + "2008 check ok false ok\n",
            BOB_STANDBY + "2000 check no-answer false ok\n2008 check ok true ok\n",
            3008);

    assertThat(history.incidents()).isEmpty();
    assertThat(history.availability().getFirst()).isEqualTo(new Uptime(30, 1000, 0));
  }

  @Test
  void aTimeoutOfTheActiveNodesOwnCheckIsNoOutage() {
    String busy = ALICE_ACTIVE + "2000 check no-answer true ok\n2025 check ok true ok\n";

    assertThat(history(busy, BOB_STANDBY, 3000).incidents()).isEmpty();
  }

  /// The standby's check times out only after the guard has stopped the database.
  @Test
  void aLostClientNetworkIsNamedEvenIfTheStandbyNoticesLate() {
    History history =
        history(
            ALICE_ACTIVE
                + "2000 check ok true silent\n"
                + "2006 check no-answer true silent\n"
                + "2009 check no-answer false silent\n"
                + "2022 check ok false ok\n",
            BOB_STANDBY + "2007 check no-answer false ok\n2020 check ok true ok\n",
            3000);

    assertThat(history.incidents()).map(Incident::cause).containsExactly(OutageCause.NETWORK_LOST);
  }

  @Test
  void aRollbackIsListedBesideTheOutageAndCostsNoAvailability() {
    History history =
        history(
            ALICE_ACTIVE + "4970 off\n5010 cause rolled-back alice\n5040 resynchronized\n",
            BOB_TAKES_OVER,
            11_002);

    assertThat(history.incidents())
        .map(Incident::cause)
        .containsExactly(OutageCause.NODE_LOST, OutageCause.ROLLED_BACK);
    assertThat(words(history).getLast()).contains("alice went back in time").doesNotContain("Down");
    assertThat(history.availability().getFirst()).isEqualTo(new Uptime(30, 10_000, 6));
  }

  @Test
  void eachConflictThatBothNodesRecordIsListedOnce() {
    String conflicts = "%d cause rollback-conflict bob\n%d cause rollback-conflict bob\n";
    History history =
        history(
            ALICE_ACTIVE + conflicts.formatted(2000, 2202),
            BOB_STANDBY + conflicts.formatted(2002, 2200),
            3000);

    assertThat(history.incidents())
        .map(incident -> incident.start().getEpochSecond())
        .containsExactly(2000L, 2200L);
  }

  @Test
  void aSwitchoverIsPlanned() {
    History history =
        history(
            ALICE_ACTIVE
                + "2000 check no-answer true ok\n"
                + "2000 cause switchover -\n"
                + "2001 check no-answer false ok\n"
                + "2004 check ok false ok\n",
            BOB_STANDBY + "2001 check no-answer false ok\n2002 check ok true ok\n",
            3000);

    assertThat(words(history))
        .containsExactly("Planned switchover from alice. Down for 2 s. The database moved to bob.");
  }

  @Test
  void aDeadStandbyIsNoOutageAndExplainsNone() {
    History history =
        history(
            ALICE_ACTIVE
                + "3000 check no-answer true ok\n"
                + "3001 cause node-lost bob\n"
                + "3001 cause database-failed alice\n"
                + "3003 check ok true ok\n",
            BOB_STANDBY + "1500 check no-answer false lost\n2000 off\n",
            4000);

    assertThat(words(history)).containsExactly("PostgreSQL failed on alice. Down for 3 s.");
  }

  @Test
  void aPowerCutOfBothNodesIsDowntimeButAStoppedServiceIsNot() {
    String back = "5600 check ok %s ok\n";
    History off =
        history(
            ALICE_ACTIVE + "2000 off\n" + back.formatted(true),
            BOB_STANDBY + "2000 off\n" + back.formatted(false),
            6002);
    History stopped =
        history(
            ALICE_ACTIVE + "2000 unobserved\n" + back.formatted(true),
            BOB_STANDBY + "2000 unobserved\n" + back.formatted(false),
            6002);

    assertThat(words(off)).containsExactly("Both nodes were down. Down for 60 min.");
    assertThat(stopped.incidents()).isEmpty();
    assertThat(stopped.availability().getFirst()).isEqualTo(new Uptime(30, 1400, 0));
  }

  @Test
  void aHangingDiskAndTheRebootAreOneOutage() {
    History history =
        history(ALICE_ACTIVE + "4950 check stalled true ok\n4962 off\n", BOB_TAKES_OVER, 6000);
    assertThat(words(history))
        .containsExactly("alice failed. Down for 56 s. The database moved to bob.");
  }

  @Test
  void anOutageThatLastsIsListed() {
    History history = history(ALICE_ACTIVE + "2000 check stalled true ok\n", BOB_STANDBY, 2045);
    assertThat(words(history)).containsExactly("Writes hung on alice. Down for 45 s so far.");
  }

  @Test
  void aStandbyWithoutACableOrWithAResetClockIsNoOutage() {
    for (String bob :
        List.of(
            "2000 check no-answer false ok\n",
            "2000 off\n5 check no-answer false ok\n2020 check ok false ok\n")) {
      History history = history(ALICE_ACTIVE, BOB_STANDBY + bob, 9000);

      assertThat(history.incidents()).isEmpty();
      assertThat(history.availability().getFirst().observedSeconds()).isGreaterThanOrEqualTo(998);
    }
  }

  @Test
  void anOldOutageCountsOnlyForTheYear() {
    List<Uptime> availability =
        history("", BOB_TAKES_OVER, Duration.ofDays(40).toSeconds()).availability();

    assertThat(availability).map(Uptime::downSeconds).containsExactly(0L, 6L);
    assertThat(availability.getFirst().observedSeconds())
        .isEqualTo(Duration.ofDays(30).toSeconds());
  }

  @Test
  void aClockThatWasCorrectedAndUnknownLinesInventNoOutage() {
    History history =
        history(
            ALICE_ACTIVE
                + "20000 check no-answer true ok\n2005 check ok true ok\n2006 later words\n\0\0",
            BOB_STANDBY,
            3000);
    assertThat(history.availability().getFirst()).isEqualTo(new Uptime(30, 1998, 0));
  }
}
