package futago.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;

/// The PostgreSQL versions that the import tests use as sources. `.ci/run` installs those that
/// Debian lacks from conda-forge.
public final class OldPostgresql {
  static final Path SCRIPT = LabMachines.RESOURCES.resolve("old-server.sh").toAbsolutePath();

  private OldPostgresql() {}

  /// Returns the directory of a version's programs.
  public static String programs(String version) {
    Path debian = Path.of("/usr/lib/postgresql", version, "bin");
    Path programs =
        Files.exists(debian.resolve("postgres"))
            ? debian
            : Path.of("/var/cache/futago/postgresql", version, "bin");
    assertThat(programs).as("see install_old_postgresql in .ci/lib/packages.sh").isDirectory();
    return programs.toString();
  }
}
