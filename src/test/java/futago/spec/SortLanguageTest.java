package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `postgresql.sortLanguage`: how it is read, proposed and stored.
class SortLanguageTest {
  private static String json(String version, String fields) {
    String example = SpecWriter.write(ExampleSpec.of(Optional.empty()));
    return example.replace(
        "\"version\": \"9.3\"", "\"version\": \"%s\", %s".formatted(version, fields));
  }

  private static ContentSpec content(String version, String fields) throws InvalidSpecException {
    return SpecReader.parse(json(version, fields)).postgresql().content();
  }

  @ParameterizedTest
  @CsvSource({
    "de, de",
    "' DE ', de",
    "de-ch, de-CH",
    "de_DE.UTF-8, de-DE",
    "de_DE.utf8@euro, de-DE",
    "ｊａ＿ＪＰ, ja-JP",
    "sr_RS@latin, sr-Latn-RS",
    "zh-Hant, zh-Hant",
    "es-419, es-419",
    "no, nb",
    "German, de",
    "deutsch, de",
    "German (Switzerland), de-CH",
    "ドイツ語, de",
    "日本語, ja",
    "Türkçe, tr"
  })
  void aLanguageIsReadAsPeopleTypeIt(String typed, String tag) throws Exception {
    ContentSpec content = content("17", "\"sortLanguage\": \"%s\"".formatted(typed));

    assertThat(content.sortLanguage().map(SortLanguage::tag)).contains(tag);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          17  | "sortLanguage": "jp"                           | sorting.unknown
          17  | "sortLanguage": "en-UK"                        | sorting.unknown
          17  | "sortLanguage": "C"                            | sorting.unknown
          17  | "sortLanguage": "de; reboot"                   | sorting.unknown
          17  | "sortLanguage": "de", "locale": "ja_JP.UTF-8"  | sorting.locale-conflict
          17  | "sortLanguage": "de", "locale": "C"            | sorting.locale-conflict
          17  | "sortLanguage": "ja", "encoding": "EUC_JP"     | sorting.encoding
          9.3 | "sortLanguage": "ja"                           | spec.postgresql.not-for-talk
          """)
  void aBadValueIsNamed(String version, String fields, String key) {
    assertThatThrownBy(() -> content(version, fields))
        .isInstanceOfSatisfying(
            InvalidSpecException.class,
            e ->
                assertThat(e.problems().stream().map(problem -> problem.message().key()))
                    .containsExactly(key));
  }

  @ParameterizedTest
  @CsvSource({
    "ja-JP-u-ca-japanese, ja-JP",
    "en-DE, en-DE",
    "ca-ES-valencia, ca",
    "c, en",
    "und, en"
  })
  void theProposalIsTheNearestToTheUsersLanguage(String user, String tag) {
    assertThat(SortLanguage.nearest(Locale.forLanguageTag(user)).tag()).isEqualTo(tag);
  }

  @ParameterizedTest
  @CsvSource({
    "9.3, -E UTF8 --locale=C",
    "14, -E UTF8 --locale=en_US.UTF-8 --lc-messages=C",
    "15, -E UTF8 --locale=C.UTF-8 --locale-provider=icu --icu-locale=en-US --lc-messages=C"
  })
  void aNewClusterGetsWhatItsVersionOffers(String version, String options) {
    assertThat(ContentSpec.forNewCluster(version).initdbOptions()).isEqualTo(options);
  }

  @Test
  void aFileWithoutALanguageKeepsTheCLocale() throws Exception {
    ContentSpec content = content("17", "\"extensions\": []");

    assertThat(content.initdbOptions()).isEqualTo("-E UTF8 --locale=C");
    assertThat(content.createDatabaseOptions("17")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"14", "17"})
  void theLanguageSurvivesWritingAndRecovery(String version) throws Exception {
    ClusterSpec spec =
        SpecReader.parse(
            json(version, "\"sortLanguage\": \"de\", \"locale\": [\"C\", \"ja_JP.UTF-8\"]"));

    assertThat(SpecReader.parse(SpecWriter.write(spec))).isEqualTo(spec);
    assertThat(FieldAssembly.of(SpecFields.of(spec)).postgresql()).isEqualTo(spec.postgresql());
  }

  @Test
  void anUpgradeKeepsTheLocaleThatOlderDatabasesNeed(@TempDir Path home) throws Exception {
    Path file =
        Files.writeString(home.resolve("cluster.json"), json("14", "\"sortLanguage\": \"de-LI\""));

    VersionEdit.rewrite(file, "17");

    assertThat(SpecReader.read(file).postgresql().content().locales())
        .extracting(SystemLocale::name)
        .containsExactly("de_DE.UTF-8");
  }
}
