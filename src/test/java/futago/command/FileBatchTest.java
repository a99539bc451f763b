package futago.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileBatchTest {
  private static final String AWKWARD = "it's \"$HOME\" `id` %s \\n 双子\n}\n\nno final newline";

  @TempDir private Path directory;
  private LocalShell shell;

  @BeforeEach
  void createShell() {
    shell = new LocalShell("sh", directory.resolve("kept"));
  }

  private WriteFile file(String name, String text) {
    return WriteFile.text(directory.resolve(name).toString(), text).with(LocalShell.own("0644"));
  }

  @Test
  void writesEachFileExactlyAndReportsItsOutcome() throws IOException {
    shell.run(FileScripts.write(file("same", "as before\n")));
    var batch =
        new FileBatch(
            List.of(file("new/a b", AWKWARD), file("same", "as before\n"), file("empty", "")));

    LocalShell.Result result = shell.run(batch.command());

    assertThat(result.output().lines()).containsExactly("changed", "unchanged", "changed");
    assertThat(Files.readString(directory.resolve("new/a b"))).isEqualTo(AWKWARD);
    assertThat(directory.resolve("empty")).isEmptyFile();
  }

  @Test
  void stopsAtTheFirstFailure() throws IOException {
    Files.createDirectory(directory.resolve("second"));
    var batch = new FileBatch(List.of(file("first", "1"), file("second", "2"), file("third", "3")));

    LocalShell.Result result = shell.run(batch.command());

    assertThat(result.status()).isNotZero();
    assertThat(result.output().lines()).containsExactly("changed");
    assertThat(result.error()).contains("second: not a regular file");
    assertThat(directory.resolve("third")).doesNotExist();
  }

  @Test
  void aTruncatedTransferWritesNothing() {
    Run command = new FileBatch(List.of(file("first", "1"), file("second", "2"))).command();
    byte[] input = command.input().bytes();

    for (int length = 0; length < input.length - 1; length += 17) {
      assertThat(shell.run(command, Arrays.copyOf(input, length)).status()).isNotZero();
    }

    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void secretsAndValidatedFilesAreSentAlone() {
    WriteFile plain = file("plain", "");
    WriteFile secret = WriteFile.secret("/etc/key", Secret.of("canary"), FileMode.ROOT_ONLY);

    assertThat(FileBatch.atStartOf(List.of(plain, secret, plain)).files()).containsExactly(plain);
    assertThat(FileBatch.atStartOf(List.of(plain.validatedBy("true"), plain)).files()).isEmpty();
  }
}
