package futago.operation.update;

import static org.assertj.core.api.Assertions.assertThat;

import futago.command.LocalShell;
import futago.command.Run;
import futago.command.Template;
import futago.platform.Platforms;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the update script with the real dnf, on a host with stub packages.
@Tag("el")
class DnfUpdateTest {
  private static final UpdateScript SCRIPT =
      new UpdateScript(
          ExampleSpec.of(Optional.of(PlatformName.EL_COROSYNC)),
          Platforms.planned(PlatformName.EL_COROSYNC, "18"));

  /// Publishes newer versions of the kernel and of OpenSSL, the latter with a security advisory.
  private static final String PUBLISH =
      """
      cd /srv
      for name in kernel openssl; do
        sed -i 's/^Release: 1/Release: 2/' $name.spec
        rpmbuild -bb --quiet --define '_topdir /srv/build' --define '_rpmdir /srv/baseos' $name.spec
      done
      createrepo_c -q baseos
      echo '<updates><update type="security"><id>TEST-1</id><pkglist><collection>
        <package name="openssl" epoch="0" version="1.0" release="2" arch="noarch"/>
        </collection></pkglist></update></updates>' >updateinfo.xml
      modifyrepo_c updateinfo.xml baseos/repodata
      """;

  /// Builds an update that needs the next minor release, and rejects the next kernel.
  private static final String UNINSTALLABLE =
      """
      cd /srv
      sed -i 's/^Release: 1/Release: 2\\nRequires: openssl >= 3.4/' rsyslog.spec
      rpmbuild -bb --quiet --define '_topdir /srv/build' --define '_rpmdir /srv/baseos' rsyslog.spec
      echo best=True >>/etc/dnf/dnf.conf
      mkdir -p /var/lib/futago/update
      echo 5.14.0-2.x86_64 >/var/lib/futago/update/rejected-kernels
      """;

  /// Takes the repository's metadata away, and lets the cached copy expire.
  private static final String MIRROR_FAILS =
      """
      mv /srv/baseos/repodata /srv/unreachable
      find /var/cache/dnf -exec touch -d '1 week ago' {} +
      """;

  @TempDir private Path directory;

  private String onHost(Run run) {
    String host = Path.of("src/test/resources/el/repositories.sh").toAbsolutePath().toString();
    List<String> argv =
        Stream.concat(Stream.of("sh", host, directory.toString()), run.argv().stream()).toList();
    LocalShell.Result result =
        new LocalShell("sh", Path.of("/nowhere")).run(Run.asRoot(argv).withInput(run.input()));
    assertThat(result.status()).as(result.output() + result.error()).isZero();
    return result.output();
  }

  @Test
  void updatesAreListedDownloadedAndInstalled() {
    onHost(Run.asRoot("dnf", "-y", "install", "kernel", "openssl", "rsyslog"));
    onHost(Run.asRoot("sh", "-ec", PUBLISH));

    NodeUpdates before = NodeUpdates.parse("bob", onHost(SCRIPT.survey()), false);
    assertThat(before.packages())
        .containsExactly(
            new PackageUpdate("openssl", Optional.of("1.0-1"), "1.0-2", true),
            new PackageUpdate("kernel", Optional.of("5.14.0-1"), "5.14.0-2", false));
    assertThat(before.reboot()).isTrue();
    assertThat(before.interrupted()).isFalse();

    onHost(SCRIPT.download());
    onHost(Run.asRoot("sh", "-ec", MIRROR_FAILS));
    assertThat(NodeUpdates.parse("bob", onHost(SCRIPT.surveyCached()), false)).isEqualTo(before);
    onHost(Run.asRoot("mv", "/srv/unreachable", "/srv/baseos/repodata"));

    // The host has no systemd to run the installation as a service.
    onHost(Run.asRoot("bash", "-c", Template.render("update/dnf.sh", Map.of()) + "upgrade_all"));

    assertThat(NodeUpdates.parse("bob", onHost(SCRIPT.survey()), false).packages()).isEmpty();
  }

  @Test
  void aPackageThatCannotBeInstalledAndARejectedKernelDoNotBlockTheOthers() {
    onHost(Run.asRoot("dnf", "-y", "install", "kernel", "openssl", "rsyslog"));
    onHost(Run.asRoot("sh", "-ec", UNINSTALLABLE + PUBLISH));

    NodeUpdates before = NodeUpdates.parse("bob", onHost(SCRIPT.survey()), false);
    assertThat(before.packages()).extracting(PackageUpdate::name).containsExactly("openssl");
    assertThat(before.keptBack()).containsExactly("rsyslog");
    onHost(SCRIPT.download());
  }
}
