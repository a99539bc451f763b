package futago.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.ClusterStatus;
import futago.cluster.reading.Situation;
import futago.text.Texts;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests what `status` reports about the data disk and `futago-guard`. The database runs on alice.
class StorageStatusTest {
  private static final String ROOMY = "alice: data-disk = space 4096 262144 131072\n";

  private static ClusterStatus status(String state, String... changes) {
    return new Situation("pacemaker-2.1.5", state, List.of(changes)).status();
  }

  private static String text(ClusterStatus status) {
    return String.join(
        "\n", new StatusText(Texts.in(Locale.ENGLISH)::format, ZoneOffset.UTC).lines(status));
  }

  private static List<String> findings(ClusterStatus status) {
    return ClusterHealth.of(status).findings().stream().map(each -> each.what().key()).toList();
  }

  @ParameterizedTest
  @CsvSource({"healthy, ATTENTION", "failed-stopped, DOWN", "moving-starting, DOWN"})
  void aFullDiskIsTheHeadline(String state, OverallHealth overall) {
    ClusterStatus status = status(state, "alice: data-disk = space 4096 262144 8191");
    assertThat(text(status).lines().limit(3).toList().toString())
        .contains("The data disk is full", "futago make-room cluster.json");
    assertThat(ClusterHealth.of(status).overall()).isEqualTo(overall);
  }

  @Test
  void exactly32MibIsNotFull() {
    assertThat(findings(status("healthy", "alice: data-disk = space 4096 262144 8192"))).isEmpty();
  }

  @Test
  void aReleasedReserveNeedsAttention() {
    assertThat(findings(status("healthy", ROOMY + "reserve\treleased")))
        .containsExactly("storage.released");
    assertThat(findings(status("healthy", ROOMY + "reserve\theld"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "upgrade, 18, An upgrade to PostgreSQL 18 was interrupted before the switch",
    "rollback, 17, A rollback to PostgreSQL 17 was interrupted",
    "switched, 18, futago upgrade cluster.json --postgresql 18",
    "import, old:5432, An import from old:5432 was interrupted before its last step",
    "source-closed, old:5432, might still turn its clients away"
  })
  void anInterruptedOperationIsNamedButCanContinue(String kind, String subject, String expected) {
    ClusterStatus status = status("healthy", ROOMY + "interrupted\t" + kind + "\t" + subject);

    assertThat(text(status)).contains(expected).doesNotContain("All is well");
    assertThat(ClusterHealth.of(status).healthy()).isTrue();
  }

  @Test
  void theFailoverEstimateGrowsWithTheWal() {
    assertThat(text(status("healthy", ROOMY + "replay\t0"))).contains("about 5 s");
    assertThat(text(status("healthy", ROOMY + "replay\t1280000000"))).contains("about 15 s");
  }

  @ParameterizedTest
  @CsvSource({"0, about 10 s (5 s for fencing", "15000, about 25 s (20 s for fencing"})
  void theFailoverEstimateIncludesFencing(int delayMillis, String expected) {
    ClusterStatus status =
        status(
            "healthy",
            ROOMY + "replay\t0",
            "alice: stonith-enabled=\"false\" -> stonith-enabled=\"true\"",
            "alice: priority-fencing-delay-ms=\"0\" -> priority-fencing-delay-ms=\"%d\""
                .formatted(delayMillis));
    assertThat(text(status)).contains(expected);
  }

  @Test
  void theFailoverEstimateIncludesTheToleratedPause() {
    assertThat(text(status("healthy", ROOMY + "replay\t0", "bob: guard = unit active\npause 10")))
        .contains("about 12 s");
  }

  @Test
  void thereIsNoEstimateWithoutAnAnswerOrAStandby() {
    assertThat(FailoverEstimate.of(status("healthy", ROOMY))).isEmpty();
    assertThat(FailoverEstimate.of(status("offline-bob", ROOMY + "replay\t0"))).isEmpty();
  }

  @Test
  void aFailedDiskIsToBeReplaced() {
    ClusterStatus status =
        status(
            "healthy",
            "alice: ds:UpToDate/UpToDate -> ds:UpToDate/Diskless",
            "bob: ds:UpToDate/UpToDate -> ds:Diskless/UpToDate");
    assertThat(text(status))
        .contains("The data disk of bob has failed", "futago apply", "drbdadm attach pgsql")
        .doesNotContain("Connect the nodes");
    assertThat(ClusterHealth.of(status).overall()).isEqualTo(OverallHealth.NOT_REDUNDANT);
  }

  @Test
  void differencesAreReportedFromDrbdAndFromTheRecordedResult() {
    assertThat(text(status("healthy", "both: oos:0 -> oos:20480")))
        .contains("20480 KiB of differences");
    assertThat(findings(status("healthy", ROOMY + "verified\t1790000000\t8")))
        .containsExactly("storage.differs");
    assertThat(findings(status("healthy", ROOMY + "verified\t1790000000\t0"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "reachable,  reachable,  GOOD,",
    "no-targets, unwatched,  GOOD,",
    "silent,     no-targets, GOOD,",
    "no-carrier, reachable,  DOWN,          no-carrier",
    "silent,     reachable,  DOWN,          clients-lost",
    "reachable,  silent,     NOT_REDUNDANT, clients-lost",
    "silent,     silent,     ATTENTION,     targets-silent",
  })
  void theClientNetwork(String alice, String bob, OverallHealth overall, String finding) {
    String file = "unit active\nnow 500\nuptime 495\ninterface eth0\ntargets 10.0.0.1\nnetwork ";
    ClusterStatus status =
        status("healthy", "alice: guard = " + file + alice, "bob: guard = " + file + bob);
    assertThat(ClusterHealth.of(status).overall()).isEqualTo(overall);
    assertThat(findings(status))
        .isEqualTo(finding == null ? List.of() : List.of("cluster.finding." + finding));
  }

  @ParameterizedTest
  @CsvSource({
    "unit active, false",
    "unit failed, true",
    "unit active;now 500;uptime 380, false",
    "unit active;now 500;uptime 379;network no-carrier, true",
  })
  void aGuardThatIsNotRunning(String answer, boolean stopped) {
    assertThat(findings(status("healthy", "bob: guard = " + answer.replace(';', '\n'))))
        .isEqualTo(stopped ? List.of("cluster.finding.guard-stopped") : List.of());
  }
}
