package futago.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileTest {
  private static final String BLOCK = "x".repeat(99_999) + "\n";

  @TempDir private Path home;

  @Test
  void rotatesIntoTwoPrivateFiles() throws IOException {
    Path directory = home.resolve("100%g ログ");
    try (var file = LogFile.open(directory, "header\n")) {
      for (int written = 0; written < 3.5 * LogFile.LIMIT_BYTES; written += BLOCK.length()) {
        file.append(BLOCK);
      }
    }
    assertThat(directory.toFile().list())
        .containsExactlyInAnyOrder("debug.0.log", "debug.1.log", "debug.lock");
    for (String name : List.of("debug.0.log", "debug.1.log")) {
      Path log = directory.resolve(name);
      assertThat(Files.size(log)).isLessThanOrEqualTo(LogFile.LIMIT_BYTES + BLOCK.length());
      assertThat(Files.readAllLines(log).getFirst()).isEqualTo("header");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log)))
          .isEqualTo("rw-------");
    }
  }

  @Test
  void aTraceThatCausesARotationIsInTheReportedFile() throws IOException {
    try (var file = LogFile.open(home, "")) {
      file.append("x".repeat(LogFile.LIMIT_BYTES - 2) + "\n");
      file.appendToCurrent("the trace\n");
      assertThat(file.path()).hasContent("the trace");
    }
  }

  @Test
  void concurrentWritersGetSeparateFilesAndLaterOnesAppend() throws IOException {
    try (var first = LogFile.open(home, "");
        var second = LogFile.open(home, "")) {
      first.append("first\n");
      second.append("second\n");
    }
    try (var third = LogFile.open(home, "")) {
      third.append("third\n");
    }
    assertThat(home.resolve("debug.0.log")).hasContent("first\nthird");
    assertThat(home.resolve("debug-2.0.log")).hasContent("second");
  }
}
