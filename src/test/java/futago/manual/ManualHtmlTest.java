package futago.manual;

import static org.assertj.core.api.Assertions.assertThat;

import futago.local.Folders;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManualHtmlTest {
  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void everyLinkAndEverySectionOfTheProgramHasATarget(Locale language) {
    String html = ManualHtml.document(language);
    List<String> ids = values("id", html);

    assertThat(ids)
        .doesNotHaveDuplicates()
        .containsAll(Stream.of(ManualSection.values()).map(ManualSection::id).toList());
    assertThat(values("href", html))
        .hasSizeGreaterThan(300)
        .allMatch(link -> link.startsWith("https://") || ids.contains(link.substring(1)));
    assertThat(values("src", html)).isNotEmpty().allMatch(image -> image.startsWith("data:"));
  }

  /// Next to Japanese punctuation, `**` needs a space on its other side.
  @ParameterizedTest
  @ValueSource(strings = {"en", "ja"})
  void noMarkupIsLeftAsText(Locale language) {
    String text = ManualHtml.document(language).replaceAll("(?s)<(code|script)\\b.*?</\\1>", "");

    assertThat(text.lines().filter(line -> line.contains("**") || line.startsWith("|"))).isEmpty();
  }

  @Test
  void bothLanguagesHaveTheSameSectionsAndLinks() {
    assertThat(values("id", ManualHtml.document(Locale.JAPANESE)))
        .isEqualTo(values("id", ManualHtml.document(Locale.ENGLISH)));
    assertThat(values("href", ManualHtml.document(Locale.JAPANESE)))
        .containsAll(values("href", ManualHtml.document(Locale.ENGLISH)));
  }

  @Test
  void thePrintedEmergencyPageHasNoLinks() {
    assertThat(ManualHtml.emergencyPage(Locale.ENGLISH))
        .contains("A blackout")
        .doesNotContain("<a ");
  }

  @Test
  void aLocationExists(@TempDir Path home) throws IOException {
    var manual = new Manual(new Folders(Map.of(), home.resolve("山田 太郎")), Locale.JAPAN);

    String[] location = manual.location(ManualSection.FULL_DISK).split("#", -1);

    assertThat(Path.of(URI.create(location[0]))).content().contains("id=\"" + location[1] + "\"");
    assertThat(manual.entrance(ManualSection.FULL_DISK))
        .content()
        .contains("url=futago-ja.html#" + location[1]);
  }

  private static List<String> values(String attribute, String html) {
    return Pattern.compile("<[^<>]* " + attribute + "=\"([^\"]*)\"")
        .matcher(html)
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
