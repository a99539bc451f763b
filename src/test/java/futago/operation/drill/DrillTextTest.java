package futago.operation.drill;

import static org.assertj.core.api.Assertions.assertThat;

import futago.operation.drill.DrillStep.AskPowerOn;
import futago.operation.drill.DrillStep.AwaitAhead;
import futago.text.Message;
import futago.text.Texts;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests drill messages in both languages, and saving and reloading drill results.
class DrillTextTest {
  private static final Texts ENGLISH = Texts.in(Locale.ENGLISH);
  private static final Texts JAPANESE = Texts.in(Locale.JAPANESE);

  static DrillResult killed(List<Message> unmet) {
    return new DrillResult(
        "pgha",
        Drill.KILL,
        Instant.parse("2026-11-24T13:00:00Z"),
        true,
        "alice",
        Optional.of("alice"),
        true,
        12_345,
        List.of(12_345L),
        Optional.of(34_600L),
        Optional.of(new DrillResult.Rows(80, 0, 1)),
        true,
        unmet,
        List.of(Message.of("cluster.finding.group-stopped", "group_pgsql")),
        Optional.of("debian-corosync"));
  }

  @ParameterizedTest
  @EnumSource
  void everyDrillHasAllItsTexts(Drill drill) {
    for (Texts texts : List.of(ENGLISH, JAPANESE)) {
      assertThat(texts.has(drill.title().key())).isTrue();
      assertThat(texts.has(drill.description().key())).isTrue();
      assertThat(texts.has(drill.expectation().restores().key())).isTrue();
      assertThat(drill.danger().map(Message::key).filter(texts::has).isPresent())
          .isEqualTo(drill.endangersData());
    }
    assertThat(Drill.named(drill.id())).contains(drill);
  }

  @Test
  void whatIsExpectedInEnglish() {
    assertThat(new DrillText(ENGLISH::format).expected(Drill.REPLICATION_LINK))
        .containsExactly(
            "The database stays on the same node.",
            "Connections stay open; writes pause for up to 60 s.",
            "At most one outage. Delays of up to 5 s do not count.",
            "No committed transaction is lost.",
            "The link is restored, and DRBD resynchronizes the standby.");
  }

  @Test
  void whatIsExpectedInJapanese() {
    assertThat(new DrillText(JAPANESE::format).expected(Drill.POWER_OFF))
        .containsExactly(
            "データベースは対向ノードへ移動します。",
            "接続が切れ、しばらくデータベースが使えません。",
            "クライアントから見た停止は1回以内です。5秒以内の遅い応答は停止に数えません。",
            "コミット済みの行は1行も失われません。",
            "電源を入れると、ノードがクラスタに再参加し、ディスクを再同期します。");
  }

  /// Applies when no fence device is reachable.
  @Test
  void aPersonIsAskedToSwitchOnWhatIsOff() {
    List<DrillStep> steps =
        List.of(new AskPowerOn("alice"), new AwaitAhead("bob"), new AskPowerOn("bob"));
    assertThat(ENGLISH.format(PhaseMessage.of(steps, "drill.phase.heal")))
        .isEqualTo("Power on alice, bob now. The drill will continue after startup.");
    assertThat(PhaseMessage.of(steps.subList(1, 2), "drill.phase.heal"))
        .isEqualTo(Message.of("drill.phase.heal"));
  }

  @Test
  void aResultInEnglish() {
    assertThat(new DrillText(ENGLISH::format).result(killed(List.of())))
        .containsExactly(
            "As expected.",
            "Total downtime: 12,345 ms. Outages: 1. Longest: 12,345 ms.",
            "Rows acknowledged: 80. Lost: 0. Committed but not acknowledged: 1.",
            "Redundancy restored after 34.6 s.",
            "The database stayed on alice.",
            "",
            "Observed during the drill",
            "  " + ENGLISH.format(Message.of("cluster.finding.group-stopped", "group_pgsql")));
  }

  @Test
  void aResultInJapaneseThatIsNotAsExpected() {
    assertThat(
            new DrillText(JAPANESE::format)
                .result(killed(List.of(Message.of("drill.unmet.lost", 1_200)))))
        .startsWith(
            "予想と違いました:",
            "  コミット済みの行が1,200行失われました。",
            "停止時間は合計12,345ミリ秒、停止の回数は1回、最長は12,345ミリ秒でした。",
            "コミット済みの行は80行、失われた行は0行、応答がないままコミットされていた行は1行です。",
            "34.6秒後に冗長性が回復しました。",
            "データベースは alice にとどまりました。");
  }

  @Test
  void aResultIsTheSameAfterItWasKept(@TempDir Path state) throws Exception {
    var log = new DrillLog(state, "pgha");
    assertThat(log.read()).isEmpty();
    DrillResult met = killed(List.of());
    DrillResult unmet =
        killed(List.of(Message.of("drill.unmet.harm", Message.of("drill.unmet.nowhere"))));
    log.add(met);
    log.add(unmet);
    assertThat(log.read()).containsExactly(met, unmet);
    assertThat(log.file()).isEqualTo(state.resolve("pgha/drills/results.jsonl"));
    assertThat(DrillLog.json(met)).contains("\"downtimeMillis\":12345", "\"drill\":\"KILL\"");
  }

  private static DrillResult result(Drill drill, long redundant, boolean whole, Long... outages) {
    return new DrillResult(
        "pgha",
        drill,
        Instant.EPOCH,
        false,
        "alice",
        Optional.of("alice"),
        true,
        List.of(outages).stream().mapToLong(Long::longValue).sum(),
        List.of(outages),
        Optional.of(redundant).filter(millis -> millis > 0),
        Optional.of(new DrillResult.Rows(100, whole ? 0 : 3, 0)),
        whole,
        whole ? List.of() : List.of(Message.of("drill.unmet.lost", 3L)),
        List.of(),
        Optional.empty());
  }

  @Test
  void theMedianIsThatOfEachKindAndOfAllOutagesOfADrill() {
    DrillSeries series =
        DrillSeries.of(
            20,
            List.of(
                result(Drill.KILL, 9_000, true, 4_000L),
                result(Drill.POWER_OFF, 60_000, true, 20_000L, 5_000L),
                result(Drill.KILL, 7_000, true, 9_000L),
                result(Drill.KILL, 8_000, true, 5_000L),
                result(Drill.POWER_OFF, 0, false, 30_000L)));
    assertThat(series)
        .isEqualTo(
            new DrillSeries(
                20,
                5,
                4,
                4,
                3,
                List.of(
                    new DrillSeries.Kind(Drill.KILL, 3, 3, 0, 5_000, 9_000, Optional.of(8_000L)),
                    new DrillSeries.Kind(
                        Drill.POWER_OFF, 2, 1, 3, 27_500, 30_000, Optional.of(60_000L)))));
  }

  @Test
  void asJsonItIsToldFromASingleResult() {
    assertThat(DrillLog.json(DrillSeries.of(2, List.of(result(Drill.KILL, 0, false, 4_000L)))))
        .startsWith("{\"series\":{\"planned\":2,\"run\":1,")
        .contains("\"drill\":\"KILL\"", "\"medianDowntimeMillis\":4000")
        .contains("\"medianRedundancyMillis\":null");
  }

  @Test
  void aDrillWithoutAnOutageHasNoneOnTheWholeEither() {
    var results = new ArrayList<DrillResult>();
    results.add(result(Drill.CLUSTER_LINK, 9_000, true));
    assertThat(results.getFirst().longestMillis()).isZero();
    assertThat(DrillSeries.of(1, results).kinds().getFirst().medianDowntimeMillis()).isZero();
  }
}
