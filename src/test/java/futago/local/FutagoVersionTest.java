package futago.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FutagoVersionTest {
  private static final Instant BUILT = Instant.parse("2026-12-24T00:00:00Z");

  @TempDir private Path directory;

  @Test
  void isOldAYearAfterItsJarWasMade() throws Exception {
    Path jar = directory.resolve("a b.jar");
    String name = "futago/local/FutagoVersion.class";
    try (var out = new JarOutputStream(Files.newOutputStream(jar));
        var in = FutagoVersion.class.getClassLoader().getResourceAsStream(name)) {
      out.putNextEntry(new JarEntry(name));
      in.transferTo(out);
    }
    Files.setLastModifiedTime(jar, FileTime.from(BUILT));
    try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      var isOld = loader.loadClass(FutagoVersion.class.getName()).getMethod("isOld", Instant.class);
      assertThat(isOld.invoke(null, Instant.parse("2027-12-23T00:00:00Z"))).isEqualTo(false);
      assertThat(isOld.invoke(null, Instant.parse("2027-12-25T00:00:00Z"))).isEqualTo(true);
    }
  }

  @Test
  void theVersionIsThatOfThePom() {
    assertThat(Path.of("pom.xml"))
        .content()
        .contains("\n  <version>" + FutagoVersion.CURRENT + "</version>");
  }
}
