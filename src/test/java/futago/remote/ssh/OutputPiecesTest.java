package futago.remote.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests splitting streamed command output into lines and buffering its tail.
class OutputPiecesTest {
  private final List<String> lines = new ArrayList<>();
  private final LineSplitter splitter = new LineSplitter(lines::add);

  @Test
  void endsLinesAtEveryKindOfLineEnd() {
    feed("one\ntwo\r\nthree\rfour\r\rfive\n\nsix");
    splitter.finish();
    assertThat(lines).containsExactly("one", "two", "three", "four", "", "five", "", "six");
  }

  @Test
  void takesALineEndThatArrivesInTwoPiecesForOne() {
    feed("one\r");
    assertThat(lines).as("a progress bar is shown at once").containsExactly("one");
    feed("\ntwo\n");
    assertThat(lines).containsExactly("one", "two");
  }

  @Test
  void keepsCharactersWholeThatArriveByteByByte() {
    for (byte b : "双子\n".getBytes(UTF_8)) {
      splitter.accept(new byte[] {b}, 1);
    }
    assertThat(lines).containsExactly("双子");
  }

  @Test
  void replacesWhatIsNotUtf8() {
    splitter.accept(new byte[] {'a', (byte) 0xFF, 'b', '\n'}, 4);
    assertThat(lines).containsExactly("a\uFFFDb");
  }

  @Test
  void cutsEndlessLinesBetweenCharacters() {
    String endless = "x" + "双".repeat(10_000);
    feed(endless);
    splitter.finish();
    assertThat(lines).hasSizeGreaterThan(3);
    assertThat(String.join("", lines)).isEqualTo(endless);
    assertThat(lines)
        .allSatisfy(piece ->
            assertThat(piece.getBytes(UTF_8)).hasSizeLessThanOrEqualTo(LineSplitter.MAX_CHUNK));
  }

  @Test
  void cutsEndlessBytesThatAreNoText() {
    byte[] bytes = new byte[20_000];
    java.util.Arrays.fill(bytes, (byte) 0x80);
    splitter.accept(bytes, bytes.length);
    splitter.finish();
    assertThat(lines).hasSize(3);
    assertThat(String.join("", lines)).hasSize(20_000);
  }

  private void feed(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    splitter.accept(bytes, bytes.length);
  }

  @Test
  void keepsEverythingThatFits() {
    var buffer = new TailBuffer(3000);
    String text = "line\n".repeat(600);
    feed(buffer, text);
    assertThat(buffer.text()).isEqualTo(text);
  }

  @Test
  void keepsTheLastWholeLinesOfALongStream() {
    var buffer = new TailBuffer(1000);
    var all = new StringBuilder();
    for (int i = 0; i < 100_000; i++) {
      String line = "line " + i + "\n";
      all.append(line);
      feed(buffer, line);
    }
    assertThat(buffer.text()).startsWith("line ").hasSizeBetween(900, 1000);
    assertThat(all.toString()).endsWith("\n" + buffer.text());
  }

  @Test
  void keepsTheEndOfOneLargePiece() {
    var buffer = new TailBuffer(1000);
    feed(buffer, "a\n".repeat(5000));
    feed(buffer, "end");
    assertThat(buffer.text()).startsWith("a\n").endsWith("a\nend").hasSizeBetween(990, 1000);
  }

  @Test
  void beginsWithAWholeCharacterWhereThereIsNoLine() {
    var buffer = new TailBuffer(1000);
    feed(buffer, "双".repeat(1000));
    assertThat(buffer.text()).isEqualTo("双".repeat(333));
  }

  private static void feed(TailBuffer buffer, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    buffer.append(bytes, bytes.length);
  }
}
