package futago.report;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.health.History;
import futago.engine.Refusal;
import futago.engine.RunOutcome;
import futago.engine.RunSummary;
import futago.engine.StepId;
import futago.engine.StepState;
import futago.platform.Platforms;
import futago.report.ReportBlock.Code;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.spec.SpecReader;
import futago.spec.WatchdogUse;
import futago.text.Message;
import futago.text.Texts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/// Tests report sections: blocked runs, client connection settings and risks.
class SectionsTest {
  private static PastRun refused(String step, String subject) {
    StepId id = StepId.of(step);
    var conflict =
        new StepState.Conflict(
            Message.of("stage.conflict.file-system", "bob", "/dev/sdb1", "ext4"), subject);
    var outcome =
        new RunOutcome.Refused(
            new RunSummary(0, 0, 0, 0, 2, Duration.ZERO, Duration.ZERO),
            List.of(new Refusal(id, "bob", conflict)));
    return new PastRun(
        "run.jsonl",
        "apply",
        Instant.EPOCH,
        Instant.EPOCH,
        List.of(id),
        Optional.of(outcome),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "drbd.disk, bob:/dev/sdb1, en, 'blocked by a conflict with bob:/dev/sdb1'",
    "drbd.disk, bob:/dev/sdb1, ja, bob:/dev/sdb1 のため拒否",
    "install.lists, '', en, 'blocked at \"Refresh the package lists\"'",
    "install.lists, '', ja, 「パッケージ一覧を更新する」で拒否"
  })
  void aRefusalNamesWhatStoodInTheWay(String step, String subject, String language, String said) {
    var say = new ReportTexts(Texts.in(Locale.of(language)), ZoneOffset.UTC);
    assertThat(RunSection.describeOutcome(refused(step, subject), say)).isEqualTo(said);
  }

  @ParameterizedTest
  @CsvSource({
    "group_pgsql runs on bob, true",
    "group_pgsql already runs on bob, false",
    "group_pgsql runs on alice again, false"
  })
  void onlyACompletedMoveCountsAsASwitchover(String output, boolean counts) {
    assertThat(AvailabilitySection.reportsMove(output)).isEqualTo(counts);
  }

  /// The JDBC driver silently ignores unknown properties.
  @Test
  void theDriverKnowsEachProperty() throws Exception {
    var spec = SpecReader.read(Path.of("src/test/resources/spec/unlike-the-talk.json"));
    var source =
        new ReportSource(
            spec,
            Platforms.planned(PlatformName.DEBIAN_COROSYNC, spec),
            Instant.EPOCH,
            Optional.empty(),
            Map.of(),
            new PastRuns(List.of(), List.of()),
            List.of(),
            History.NONE,
            "");
    var say = new ReportTexts(Texts.in(Locale.ENGLISH), ZoneOffset.UTC);
    String url =
        ClientSection.of(source, say).blocks().stream()
            .filter(Code.class::isInstance)
            .map(block -> ((Code) block).text())
            .filter(text -> text.startsWith("jdbc:"))
            .findFirst()
            .orElseThrow();

    Properties read = Driver.parseURL(url, new Properties());

    assertThat(read)
        .containsEntry("PGHOST", spec.virtualIp().address())
        .containsEntry("PGDBNAME", "shop")
        .containsEntry("user", "keeper")
        .containsEntry("sslmode", "verify-full");
    assertThat(read.stringPropertyNames())
        .hasSize(9)
        .allSatisfy(name -> assertThat(PGProperty.forName(name)).as(name).isNotNull());
  }

  @ParameterizedTest
  @CsvSource({
    "en, No journal, '. No journal'",
    "ja, このクラスタの, 。このクラスタの",
  })
  void sentencesFollowEachOtherAsTheLanguageHasIt(String language, String begin, String border) {
    var say = new ReportTexts(Texts.in(Locale.of(language)), ZoneOffset.UTC);
    var sentence = Message.of("report.state.none");
    assertThat(say.sentences(List.of(sentence, sentence))).startsWith(begin).contains(border);
    assertThat(say.sentences(List.of())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void theGravestComeFirst(PlatformName platform) {
    var risks = Risks.of(ExampleSpec.of(Optional.of(platform)), platform, WatchdogUse.OFF);
    assertThat(risks)
        .extracting(Risk::tone)
        .contains(Emphasis.DANGER, Emphasis.WARNING)
        .isSortedAccordingTo(Comparator.reverseOrder());
  }
}
