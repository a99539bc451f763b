package futago.operation.importing;

import static org.assertj.core.api.Assertions.assertThat;

import futago.spec.SystemLocale;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocaleMappingTest {
  @ParameterizedTest
  @CsvSource({
    "ja_JP.utf8, UTF8, ja_JP.utf8, false",
    "ja_JP.eucJP, EUC_JP, ja_JP.eucJP, false",
    "de_DE@euro, LATIN9, de_DE.ISO-8859-15@euro, false",
    "POSIX, EUC_JIS_2004, POSIX, false",
    "Japanese_Japan.932, UTF8, ja_JP.UTF-8, true",
    "Japanese_Japan.20932, EUC_JP, ja_JP.EUC-JP, true",
    "English_United States.1252, WIN1252, en_US.CP1252, true",
    "Chinese (Simplified)_China.936, UTF8, zh_CN.UTF-8, true",
    "Korean_Korea.949, UTF8, ko_KR.UTF-8, true",
    "pt-BR, UTF8, pt_BR.UTF-8, true",
    "Klingon_Kronos.1252, UTF8, , true",
    "Thai_Thailand.874, WIN874, , true"
  })
  void aLocaleGetsItsLinuxEquivalent(
      String name, String encoding, String expected, boolean isForeign) {
    assertThat(LocaleMapping.find(name, encoding).map(SystemLocale::name))
        .isEqualTo(Optional.ofNullable(expected));
    assertThat(LocaleMapping.isForeign(name)).isEqualTo(isForeign);
  }
}
