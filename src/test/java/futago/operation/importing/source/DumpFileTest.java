package futago.operation.importing.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DumpFileTest {
  private static final String DUMP =
      """
      -- PostgreSQL database dump
      -- Dumped from database version 9.6.24
      SET client_encoding = 'EUC_JP';
      CREATE DATABASE "a b" WITH TEMPLATE = template0 ENCODING = 'UTF8' LC_COLLATE = 'Japanese_Japan.932' LC_CTYPE = 'C';
      COPY public.notes (body) FROM stdin;
      %s
      \\.
      -- PostgreSQL database dump complete
      """;

  @TempDir private Path home;

  private DumpContents read(byte[] bytes) throws Exception {
    return new DumpFile(Files.write(home.resolve("any.name"), bytes)).read();
  }

  private void assertRefused(byte[] bytes, String key) {
    assertThatThrownBy(() -> read(bytes)).isInstanceOf(UnusableDumpException.class).hasMessage(key);
  }

  private static byte[] withRows(String rows) {
    return DUMP.formatted(rows).getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] asPowerShellSavesIt(String rows) {
    return ("\uFEFF" + DUMP.formatted(rows).replace("\n", "\r\n"))
        .getBytes(StandardCharsets.UTF_16LE);
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    var packed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(packed)) {
      out.write(bytes);
    }
    return packed.toByteArray();
  }

  @Test
  void theHeaderIsReadWhateverTheRowsSay() throws Exception {
    String rows =
        "-- PostgreSQL database dump\nCREATE DATABASE b WITH TEMPLATE = template0;\n"
            + "x".repeat(200_000);

    DumpContents.Header header = read(gzip(withRows(rows))).header();

    assertThat(header.serverVersion()).contains(90_600);
    assertThat(header.encoding()).isEqualTo("EUC_JP");
    assertThat(header.databases())
        .containsExactly(
            new DumpContents.Database(
                "a b", Optional.of("UTF8"), List.of("Japanese_Japan.932", "C")));
  }

  @Test
  void aFileThatIsCutAnywhereAfterItsFirstLineIsRefused() throws Exception {
    byte[] plain = withRows("one\ntwo");
    for (int length = DUMP.indexOf('\n'); length < plain.length - 1; length++) {
      assertRefused(Arrays.copyOf(plain, length), "import.file.cut");
    }
    byte[] packed = gzip(plain);
    assertRefused(Arrays.copyOf(packed, packed.length - 4), "import.file.cut");
  }

  @Test
  void otherFilesAreNamedForWhatTheyAre() {
    assertRefused(new byte[0], "import.file.unknown");
    assertRefused("id,name\n1,taro\n".getBytes(StandardCharsets.UTF_8), "import.file.unknown");
    assertRefused("PK\3\4rest".getBytes(StandardCharsets.UTF_8), "import.file.packed");
    assertRefused("\uFEFFPGDMP".getBytes(StandardCharsets.UTF_16LE), "import.file.redirected");
  }

  @ParameterizedTest
  @CsvSource({
    "東京都港区の山田商事, windows-31j",
    "Müller & Söhne à Genève, IBM850",
    "Müller & Söhne à Genève, windows-1252",
    "Иванов и сыновья, IBM866"
  })
  void garbledTextIsRefusedAndTheSameTextIntactIsNot(String text, String codePage)
      throws Exception {
    String garbled = new String(text.getBytes(StandardCharsets.UTF_8), Charset.forName(codePage));

    assertRefused(asPowerShellSavesIt(garbled), "import.file.garbled");
    assertThat(read(asPowerShellSavesIt(text)).text())
        .isEqualTo(new DumpContents.Text(Optional.of("UTF-16LE"), true, true, List.of(text)));
  }
}
