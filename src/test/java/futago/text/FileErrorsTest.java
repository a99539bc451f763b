package futago.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import futago.local.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileErrorsTest {
  @TempDir private Path directory;

  private static String english(IOException error) {
    return Texts.in(Locale.ENGLISH).format(FileErrors.reason(error));
  }

  @Test
  void aMissingDirectoryIsExplainedInBothLanguages() {
    Path file = directory.resolve("missing/report.html");

    IOException error = catchIOException(() -> Files.writeString(file, ""));

    assertThat(english(error)).isEqualTo(file + " does not exist");
    assertThat(Texts.in(Locale.JAPANESE).format(FileErrors.reason(error)))
        .isEqualTo(file + " がありません");
  }

  @Test
  void aFileInPlaceOfADirectoryIsNamed() throws IOException {
    Path file = Files.createFile(directory.resolve("state"));

    for (Path wanted : List.of(file, file.resolve("pgha/drills"))) {
      assertThat(english(catchIOException(() -> PrivateFiles.createDirectories(wanted))))
          .isEqualTo(file + " is not a directory; rename it, or use another path");
    }
  }

  @Test
  void aMissingPermissionIsExplained() {
    assertThat(english(new AccessDeniedException("/etc/cluster.json")))
        .isEqualTo("permission denied for /etc/cluster.json");
  }

  @Test
  void anotherEncodingIsExplained() throws IOException {
    Path file = Files.writeString(directory.resolve("key.pub"), "key", StandardCharsets.UTF_16);

    assertThat(english(catchIOException(() -> Files.readString(file))))
        .isEqualTo("the text is not valid UTF-8");
  }

  @Test
  void theOperatingSystemsReasonIsKept() {
    assertThat(english(new IOException("No space left on device")))
        .isEqualTo("No space left on device");
  }

  @Test
  void anErrorWithoutAReasonKeepsItsType() {
    assertThat(english(new IOException())).contains("IOException");
    assertThat(english(new DirectoryNotEmptyException("/tmp/lab")))
        .contains("DirectoryNotEmpty", "/tmp/lab");
  }
}
