package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentMapperTest {
  private static ClusterSpec parse(String fields) throws InvalidSpecException {
    String example = SpecWriter.write(ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)));
    return SpecReader.parse(example.replace("\"version\":", fields + ", \"version\":"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "extensions": []                                  | C           | UTF8
          "locale": "ja_JP.eucjp"                           | ja_JP.eucjp | EUC_JP
          "locale": ["C", "de_DE.UTF-8"], "encoding": "utf-8" | C         | UTF8
          "locale": "ｊａ＿ＪＰ．ＵＴＦ－８", "extensions": "pg_trgm, uuid-ossp" | ja_JP.UTF-8 | UTF8
          """)
  void theDefaultsFollowFromTheFieldsAndSurviveWriting(
      String fields, String locale, String encoding) throws Exception {
    ClusterSpec spec = parse(fields);

    assertThat(spec.postgresql().content().defaultLocale().name()).isEqualTo(locale);
    assertThat(spec.postgresql().content().defaultEncoding()).isEqualTo(encoding);
    assertThat(SpecReader.parse(SpecWriter.write(spec))).isEqualTo(spec);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "locale": "Japanese_Japan.932"                  | spec.postgresql.locale
          "locale": "ja_JP"                               | spec.postgresql.locale
          "locale": "ja_JP.UTF-8", "encoding": "EUC_JP"   | spec.postgresql.encoding
          "encoding": "Shift_JIS"                         | spec.word.unknown
          "extensions": ["../x"]                          | spec.postgresql.extension
          """)
  void aBadValueIsNamed(String fields, String key) {
    assertThatThrownBy(() -> parse(fields))
        .isInstanceOfSatisfying(
            InvalidSpecException.class,
            e ->
                assertThat(e.problems().stream().map(problem -> problem.message().key()))
                    .containsExactly(key));
  }
}
