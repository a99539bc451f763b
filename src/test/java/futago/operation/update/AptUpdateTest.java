package futago.operation.update;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.command.Template;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lists pending updates with the real apt, from a package database and a repository in a temporary
/// directory.
@Tag("tools")
class AptUpdateTest {
  private static final String HOST =
      """
      cd "$1" && mkdir -p dpkg/updates dpkg/info repository etc/apt/apt.conf.d var/lib/apt/lists/partial var/cache/apt || exit
      package() { printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\nMaintainer: -\\nDescription: -\\n%b\\n\\n' "$@"; }
      for name in kernel pgbackrest held; do
        package $name 1 "Status: $([ $name = held ] && echo hold || echo install) ok installed"
      done >dpkg/status
      {
        package kernel 2 'Depends: kernel-2\\nFilename: x\\nSize: 1'
        for name in kernel-2 pgbackrest held; do package $name 2 'Filename: x\\nSize: 1'; done
      } >repository/Packages
      echo "deb [trusted=yes] file:$PWD/repository ./" >etc/apt/sources.list
      echo "Dir \\"$PWD/\\"; Dir::State::status \\"$PWD/dpkg/status\\"; APT::Sandbox::User root;" >apt.conf
      export APT_CONFIG=$PWD/apt.conf DPKG_ADMINDIR=$PWD/dpkg
      RUN_DIRECTORY=$PWD EXCLUDED=$2
      refresh_lists >&2 && list_pending
      """;

  @TempDir private Path directory;

  private NodeUpdates pending(String excluded) {
    String script = Template.render("update/apt.sh", Map.of()) + HOST;
    LocalShell.Result result =
        new LocalShell("sh", Path.of("/nowhere"))
            .run(Run.asRoot("bash", "-c", script, "test", directory.toString(), excluded));
    assertThat(result.status()).as(result.error()).isZero();
    return NodeUpdates.parse("bob", result.output(), false);
  }

  @Test
  void newDependenciesAreListedAndHeldPackagesAreKeptBack() {
    NodeUpdates updates = pending("");

    assertThat(updates.packages())
        .containsExactly(
            new PackageUpdate("kernel", Optional.of("1"), "2", false),
            new PackageUpdate("kernel-2", Optional.empty(), "2", false),
            new PackageUpdate("pgbackrest", Optional.of("1"), "2", false));
    assertThat(updates.keptBack()).containsExactly("held");
  }

  @Test
  void theExcludedPackageKeepsItsVersion() {
    assertThat(pending("pgbackrest").packages())
        .extracting(PackageUpdate::name)
        .containsExactly("kernel", "kernel-2");
  }
}
