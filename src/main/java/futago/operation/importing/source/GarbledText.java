package futago.operation.importing.source;

import futago.text.AnyEncoding;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Detects text that PowerShell's `>` has garbled. It reads the UTF-8 of `pg_dump` in the console's
/// code page, so the result turns into mostly valid UTF-8 when it is encoded in that code page.
/// Genuine text almost never does.
final class GarbledText {
  private static final int EXAMINED_LINES = 2000;
  private static final int SAMPLES = 3;
  private static final int SAMPLE_LENGTH = 60;
  private static final List<String> CODE_PAGES =
      List.of(
          "windows-31j",
          "GBK",
          "x-windows-949",
          "x-windows-950",
          "IBM437",
          "IBM850",
          "IBM852",
          "IBM866",
          "windows-1252");
  private static final Pattern THREE_BYTES = Pattern.compile("[\\xE1-\\xEF][\\x80-\\xBF]{2}");

  /// In a double-byte code page, ordinary characters look like two bytes of UTF-8.
  private static final Pattern TWO_OR_THREE_BYTES =
      Pattern.compile("[\\xC2-\\xDF][\\x80-\\xBF]|" + THREE_BYTES);

  private final List<String> lines = new ArrayList<>();

  void add(String line) {
    if (lines.size() < EXAMINED_LINES && line.chars().anyMatch(each -> each > 0x7F)) {
      lines.add(line);
    }
  }

  /// Returns the first lines that are not plain ASCII.
  List<String> samples() {
    return lines.stream()
        .limit(SAMPLES)
        .map(line -> line.substring(0, Math.min(line.length(), SAMPLE_LENGTH)))
        .toList();
  }

  boolean isGarbled() {
    String text = String.join("\n", lines);
    long undecodable =
        lines.stream().filter(line -> line.indexOf(AnyEncoding.UNKNOWN) >= 0).count();
    return undecodable * 2 > lines.size()
        || CODE_PAGES.stream()
            .filter(Charset::isSupported)
            .map(Charset::forName)
            .anyMatch(page -> isMostlyUtf8(text, page));
  }

  private static boolean isMostlyUtf8(String text, Charset codePage) {
    String bytes = new String(text.getBytes(codePage), StandardCharsets.ISO_8859_1);
    boolean isDoubleByte = codePage.newEncoder().maxBytesPerChar() > 1;
    long valid =
        (isDoubleByte ? THREE_BYTES : TWO_OR_THREE_BYTES)
            .matcher(bytes)
            .results()
            .mapToLong(found -> found.group().length())
            .sum();
    long nonAscii =
        Math.max(
            text.chars().filter(each -> each > 0x7F).count(),
            bytes.chars().filter(each -> each > 0x7F).count());
    return valid * 10 > nonAscii * 7;
  }
}
