package futago.replace;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddOnsTest {
  @TempDir private Path directory;

  private LocalShell.Result check(String answer) {
    return new LocalShell("sh", directory).run(AddOns.parse(answer).check());
  }

  @Test
  void everyMissingFileAndLocaleIsNamed() throws Exception {
    Path present = Files.createFile(directory.resolve("auto explain.so"));
    Path missing = directory.resolve("postgis.control");

    LocalShell.Result result = check(present + "\n" + missing + "\nC\nxx_YY.UTF-8\nend");

    assertThat(result.status()).isEqualTo(1);
    assertThat(result.error().strip()).endsWith("missing: " + missing + " xx_YY.UTF-8");
    assertThat(check(present + "\nC\nend").status()).isZero();
  }
}
