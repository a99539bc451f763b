package futago.operation.importing;

import static org.assertj.core.api.Assertions.assertThat;

import futago.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportOutputTest {
  @ParameterizedTest
  @CsvSource({
    "'(?:fail_with|abort|step|result failed) ([a-z-]+)', import.failed.",
    "'result (?!failed|space|running|succeeded|staged|record|tried)([a-z-]+)', import.result."
  })
  void everyCodeOfTheProgramIsTranslated(String call, String prefix) throws IOException {
    var codes = new TreeSet<String>();
    try (Stream<Path> files = Files.list(Path.of("installer-resources/import"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".sh")).toList()) {
        String code = Files.readString(file).replaceAll("(?m)^ *#.*", "");
        Pattern.compile(call).matcher(code).results().forEach(found -> codes.add(found.group(1)));
      }
    }

    assertThat(codes)
        .isEqualTo(prefix.contains("failed") ? ImportOutput.FAILURES : ImportOutput.NOTICES);
    assertThat(codes).allMatch(code -> Texts.in(Locale.ENGLISH).has(prefix + code));
  }
}
