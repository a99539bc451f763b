package futago.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which Java the shell launcher starts. `.ci/windows` does the same for `futago.cmd`.
class LauncherTest {
  @TempDir private Path directory;

  @Test
  void anIncludedRuntimeComesBeforeAnyOtherJava() throws Exception {
    Path archive = directory.resolve("futago 1");
    install(archive.resolve("bin/futago"), Files.readString(Path.of("jpackage/futago.sh")));
    Path finderLink =
        Files.createSymbolicLink(archive.resolve("futago.command"), Path.of("bin/futago"));
    install(directory.resolve("jdk/bin/java"), "#!/bin/sh\necho installed\n");
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");

    Files.createDirectories(archive.resolve("runtime"));
    assertThat(output(finderLink)).isEqualTo("installed");

    install(archive.resolve("runtime/bin/java"), "#!/bin/sh\necho included\n");
    assertThat(output(finderLink)).isEqualTo("included");
  }

  private String output(Path launcher) throws Exception {
    var builder = new ProcessBuilder("sh", launcher.toString(), "--version");
    builder.environment().put("FUTAGO_JAVA_HOME", directory.resolve("jdk").toString());
    Process process = builder.redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  private static void install(Path file, String script) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
