package futago.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionEditTest {
  private static final ClusterSpec SPEC = ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC));

  @TempDir private Path directory;

  @Test
  void onlyTheDigitsChangeAndTheOldFileIsKept() throws Exception {
    String text = "\uFEFF" + SpecWriter.write(SPEC).replace("\n", "\r\n").replace("  ", "\t");
    Path file = Files.writeString(directory.resolve("cluster.json"), text);

    VersionEdit.rewrite(file, "17");

    assertThat(Files.readString(file))
        .isNotEqualTo(text)
        .isEqualTo(text.replace("\"15\"", "\"17\""));
    assertThat(Files.readString(directory.resolve("cluster.json.postgresql-15"))).isEqualTo(text);
  }

  @Test
  void aFileThatHasTheVersionIsLeftAlone() throws Exception {
    Path file = Files.writeString(directory.resolve("cluster.json"), SpecWriter.write(SPEC));

    VersionEdit.rewrite(file, "15");

    assertThat(directory.toFile().list()).containsExactly("cluster.json");
  }

  @Test
  void onlySupportedVersionsAreOfferedOrAccepted() {
    assertThat(VersionEdit.versionsFrom(SPEC)).containsExactly("15", "16", "17", "18");
    assertThatThrownBy(() -> VersionEdit.apply(SPEC, "99"))
        .isInstanceOf(InvalidSpecException.class);
  }
}
