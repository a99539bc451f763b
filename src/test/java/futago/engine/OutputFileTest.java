package futago.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFileTest {
  @TempDir private Path directory;

  @Test
  void theFileHasItsNameOnlyWhenItIsKept() throws IOException {
    Path file = directory.resolve("a.dump");
    try (var output = new OutputFile(file, _ -> {})) {
      output.write(new byte[] {0, -1, 10});
      assertThat(file).doesNotExist();
      output.keep();
    }
    assertThat(file).hasBinaryContent(new byte[] {0, -1, 10});
  }

  @Test
  void aFileThatHasAppearedMeanwhileStaysAndNothingElseDoes() throws IOException {
    Path file = directory.resolve("a.dump");
    try (var output = new OutputFile(file, _ -> {})) {
      Files.writeString(file, "mine");
      assertThatThrownBy(output::keep).isInstanceOf(FileAlreadyExistsException.class);
    }
    assertThat(file).hasContent("mine");
    assertThat(directory.toFile().list()).containsExactly("a.dump");
  }
}
