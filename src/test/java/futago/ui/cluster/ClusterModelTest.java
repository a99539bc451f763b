package futago.ui.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.History;
import futago.cluster.health.Incident;
import futago.cluster.model.ClusterStatus;
import futago.cluster.model.Finding;
import futago.cluster.model.OutageCause;
import futago.cluster.model.Tone;
import futago.cluster.reading.CapturedCluster;
import futago.practice.workshop.NetworkCut;
import futago.text.Message;
import futago.text.Texts;
import futago.ui.diagram.Faults;
import futago.ui.diagram.Observation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterModelTest {
  private static final ClusterStatus NOBODY =
      new CapturedCluster("healthy").dies("alice").dies("bob").status();

  private final TurnedClock clock =
      new TurnedClock(Instant.parse("2026-11-23T05:51:10Z"), ZoneOffset.UTC);
  private final ClusterModel model = new ClusterModel(CapturedCluster.spec(), clock, 1);

  private String banner() {
    Finding summary = model.headline().get().orElseThrow().summary();
    Texts texts = Texts.in(Locale.ENGLISH);
    return texts.format(summary.what()) + " " + texts.format(summary.remedy());
  }

  @ParameterizedTest
  @CsvSource({
    "alice, NONE, BAD, The database is down",
    "bob, NONE, WARN, bob is powered off",
    ", ALL, WARN, can become a split brain",
    ", NONE, GOOD, All is well"
  })
  void bannerAndTimelineFollowAFaultBeforeThePollsDo(
      String off, NetworkCut cut, Tone tone, String text) {
    model.update(CapturedCluster.status("healthy"));

    model.setFaults(new Faults(Stream.ofNullable(off).toList(), false, cut));
    model.update(CapturedCluster.status("healthy"));

    assertThat(banner()).contains(text);
    assertThat(model.tone().get()).isEqualTo(tone);
    assertThat(model.outages().shown().get().down()).isEqualTo(tone == Tone.BAD);
  }

  @Test
  void aRunningDowntimeCounterKeepsTheBannerRedWhileAPollHangs() {
    model.update(CapturedCluster.status("healthy"));
    clock.turn(12);

    model.setClients(Verdict.Clients.BLOCKED);

    assertThat(banner()).startsWith("Clients cannot write.");
    assertThat(model.tone().get()).isEqualTo(Tone.BAD);
  }

  @Test
  void aLostConnectionOutdatesOnlyEarlierPolls() {
    ClusterStatus healthy = CapturedCluster.status("healthy");
    clock.turn(Duration.between(clock.instant(), healthy.taken()).toSeconds() - 1);
    model.noteLostConnection();
    model.update(healthy);
    assertThat(banner()).startsWith("All is well");

    clock.turn(3);
    model.noteLostConnection();

    assertThat(banner()).startsWith("The SQL tab has lost its connection");
  }

  @Test
  void aRealClusterWithoutBackupsIsNotWell() {
    model.expectBackups();
    model.update(CapturedCluster.status("healthy"));

    assertThat(banner()).contains("no backups").doesNotContain("Nothing to do");
    assertThat(model.tone().get()).isEqualTo(Tone.WARN);
  }

  @Test
  void beforeTheFirstAnswerItIsLoading() {
    model.tick();

    assertThat(model.phase().get()).isEqualTo(ClusterModel.Phase.LOADING);
    assertThat(model.latest().get()).isEmpty();
  }

  @Test
  void whereNobodyEverAnsweredThatIsSaidWithTheReasons() {
    model.update(NOBODY);

    assertThat(model.phase().get()).isEqualTo(ClusterModel.Phase.SILENT);
    assertThat(model.headline().get().orElseThrow().rest()).hasSize(2);
  }

  @Test
  void whatIsOldIsStaleAndKeepsItsPictureAndSaysItsAge() {
    model.update(CapturedCluster.status("healthy"));
    assertThat(model.phase().get()).isEqualTo(ClusterModel.Phase.LIVE);
    Observation before = model.latest().get().orElseThrow();

    clock.turn(12);
    model.update(NOBODY);

    assertThat(model.phase().get()).isEqualTo(ClusterModel.Phase.STALE);
    assertThat(model.latest().get()).contains(before);
    assertThat(model.age().get()).contains(Duration.ofSeconds(12));
    assertThat(model.headline().get().orElseThrow().rest()).hasSize(2);
  }

  /// If a poll never returns, only the elapsed time shows that the status is stale.
  @Test
  void itBecomesStaleByTimeAlone() {
    model.update(CapturedCluster.status("healthy"));

    clock.turn(12);
    model.tick();

    assertThat(model.phase().get()).isEqualTo(ClusterModel.Phase.STALE);
  }

  @Test
  void itComesBackAndTellsWhatChangedMeanwhile() {
    model.update(CapturedCluster.status("healthy"));
    clock.turn(60);
    model.update(NOBODY);
    clock.turn(1);
    model.update(CapturedCluster.status("offline-bob"));

    assertThat(model.phase().get()).isEqualTo(ClusterModel.Phase.LIVE);
    assertThat(model.observedEvents().get())
        .extracting(EventEntry::what)
        .contains(Message.of("ui.cluster.event.offline", "bob"));
  }

  @Test
  void theLastThatHappenedComesFirstAndTheListHasAnEnd() {
    for (int i = 0; i < 150; i++) {
      model.update(CapturedCluster.status("healthy"));
      model.update(CapturedCluster.status("offline-bob"));
    }

    assertThat(model.observedEvents().get()).hasSize(200);
    assertThat(model.observedEvents().get().getFirst().what())
        .isEqualTo(Message.of("ui.cluster.event.offline", "bob"));
  }

  @Test
  void theEventsIncludeWhatHappenedWhileTheWindowWasClosed() {
    var model = new ClusterModel(CapturedCluster.spec(), InstantSource.system(), 1);
    model.addEvent(Message.of("ui.cluster.event.cleaned"), Tone.GOOD);

    model.record(
        new History(
            List.of(
                new Incident(
                    Instant.EPOCH,
                    6,
                    false,
                    OutageCause.NODE_LOST,
                    "alice",
                    Optional.of("bob"),
                    Optional.empty(),
                    false)),
            List.of()));

    assertThat(model.events()).hasSize(2);
    assertThat(Texts.in(Locale.ENGLISH).format(model.events().getLast().what()))
        .startsWith("alice failed. Down for 6 s.");
  }

  @Test
  void aFailoverIsRedAndItsEndIsNot() {
    model.update(CapturedCluster.status("healthy"));
    model.update(CapturedCluster.status("moving-demoted"));
    assertThat(model.tone().get()).isEqualTo(Tone.BAD);

    model.update(new CapturedCluster("offline-bob").dies("bob").status());
    assertThat(model.tone().get()).isEqualTo(Tone.BUSY);
  }

  @Test
  void aBuildIsNoOutageButDoesNotHideOne() {
    var progress = Finding.of("ui.cluster.action.building");
    model.setBuild(
        Optional.of(new ClusterModel.Build(progress, ClusterModel.Build.Kind.INSTALLING)));
    model.update(CapturedCluster.status("moving-demoted"));
    assertThat(model.headline().get().orElseThrow().summary()).isEqualTo(progress);

    model.update(CapturedCluster.status("healthy"));
    model.update(CapturedCluster.status("moving-demoted"));
    assertThat(model.tone().get()).isEqualTo(Tone.BAD);
  }

  @ParameterizedTest
  @CsvSource({"healthy, true", "moving-demoted, false", "split-brain-detected, false"})
  void aChangeOfARunningClusterHidesNoFault(String state, boolean shownAsProgress) {
    model.setBuild(
        Optional.of(
            new ClusterModel.Build(
                Finding.of("ui.cluster.action.building"), ClusterModel.Build.Kind.CHANGING)));

    model.update(CapturedCluster.status(state));

    assertThat(model.building().get()).isEqualTo(shownAsProgress);
  }
}
