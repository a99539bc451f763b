package futago.operation.update;

import static org.assertj.core.api.Assertions.assertThat;

import futago.cluster.model.Finding;
import futago.command.Content;
import futago.command.LocalShell;
import futago.command.Run;
import futago.platform.Platforms;
import futago.spec.ExampleSpec;
import futago.spec.PlatformName;
import futago.text.Message;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the update script with the real apt and dpkg, on a host that has been in use for years.
@Tag("tools")
class HostHistoryTest {
  private static final UpdateScript SCRIPT =
      new UpdateScript(
          ExampleSpec.of(Optional.of(PlatformName.DEBIAN_COROSYNC)),
          Platforms.planned(PlatformName.DEBIAN_COROSYNC, "15"));

  /// Runs the commands on a new host, and returns what they print. `verb` calls the update script.
  private static String onHost(String commands) {
    return onHost(SCRIPT.survey().input(), commands);
  }

  private static String onHost(Content script, String commands) {
    String host = Path.of("src/test/resources/update/debian-host.sh").toAbsolutePath().toString();

    LocalShell.Result result =
        new LocalShell("sh", Path.of("/nowhere"))
            .run(
                Run.asRoot(
                        "unshare",
                        "--mount",
                        "--pid",
                        "--fork",
                        "--mount-proc",
                        "bash",
                        host,
                        commands)
                    .withInput(script));
    assertThat(result.status()).as(result.output() + result.error()).isZero();
    return result.output();
  }

  private static NodeUpdates surveyAfter(String commands) {
    return NodeUpdates.parse("bob", onHost(commands + "\nverb survey"), false);
  }

  @Test
  void aSourceOfTheNextReleaseIsNamedUnlessItIsPinnedOutOfTheWay() {
    String sources =
        """
        package zlib1g 1; publish; add zlib1g
        SUITE=stable-security package zlib1g 2; publish stable-security trixie-security
        package tzdata 1; publish; add tzdata
        SUITE=oldstable-updates package tzdata 2; publish oldstable-updates bookworm-updates
        package grafana 1; publish; add grafana
        SUITE=stable package grafana 2; ORIGIN=Vendor publish stable
        publish trixie; sed -i 's/^Suite: .*/Suite: stable/' /opt/dists/trixie/Release
        """;
    assertThat(surveyAfter(sources).host().obstacles())
        .singleElement()
        .satisfies(obstacle ->
            assertThat(obstacle.what().arguments())
                .containsExactly("bob", "stable-security", "trixie-security"));

    NodeUpdates pinned =
        surveyAfter(
            sources
                + "printf 'Package: *\\n"
                + "Pin: release n=trixie*\\n"
                + "Pin-Priority: 50\\n"
                + "' >/etc/apt/preferences");
    assertThat(pinned.host().obstacles()).isEmpty();
    assertThat(pinned.packages())
        .extracting(PackageUpdate::name)
        .containsExactly("grafana", "tzdata");
  }

  @Test
  void onlyAnUnfinishedPackageCountsAsAnInterruptedInstallation() {
    assertThat(
            surveyAfter("package ups 1 '' 'sed -i /^Maintainer/d DEBIAN/control'; publish; add ups")
                .interrupted())
        .isFalse();
    assertThat(
            surveyAfter("package ups 1; publish; dpkg --unpack /opt/pool/*/*.deb >&2")
                .interrupted())
        .isTrue();
  }

  @Test
  void aPhasedUpdateWaitsUntilEveryMachineGetsIt() {
    NodeUpdates updates =
        surveyAfter(
            """
            package pacemaker 1; publish; add pacemaker
            package pacemaker 2 'Phased-Update-Percentage: 99'; publish
            """);

    assertThat(updates.finalVersion("pacemaker")).contains("1");
    assertThat(updates.keptBack()).containsExactly("pacemaker");
  }

  @Test
  void aFullBootPartitionIsReportedWithTheKernelsToRemove() {
    String kernels =
        "kernel 30; add linux-image-amd64; kernel 31; add linux-image-amd64; kernel 32\n";
    assertThat(surveyAfter(kernels).host().obstacles()).isEmpty();
    assertThat(surveyAfter(kernels + "mount -o remount,size=5m /boot").host().obstacles())
        .singleElement()
        .satisfies(obstacle ->
            assertThat(obstacle.remedy().arguments())
                .endsWith("linux-image-6.1.0-30-amd64 linux-image-unsigned-6.1.0-30-amd64"));
  }

  @Test
  void goingBackRemovesAKernelWithoutDrbdAndTheNextUpdateLeavesItOut() {
    NodeUpdates updates =
        surveyAfter(
            """
            kernel 30; add linux-image-amd64
            kernel 31; package tzdata 1; publish; add tzdata; package tzdata 2; publish
            modinfo() { [ "$2" != 6.1.0-31-amd64 ] && echo 8.4.11; }; export -f modinfo
            { verb survey && verb begin && verb install; } >&2
            if verb check-kernel 8; then exit 1; fi
            %s -y >&2
            verb check-kernel 8 >&2
            """
                .formatted(SCRIPT.rollbackCommand()));

    assertThat(updates.packages()).extracting(PackageUpdate::name).containsExactly("tzdata");
    assertThat(updates.host().rejectedKernels()).containsExactly("6.1.0-31-amd64");
  }

  @Test
  void theServerIsNotOrphanedWhenItsMetapackageMovesOn() {
    String server = "postgresql-" + SCRIPT.spec().postgresql().version();
    String output =
        onHost(
            """
            package %1$s 1; package postgresql 1 'Depends: %1$s'; publish; add postgresql
            package postgresql-99 1; package postgresql 2 'Depends: postgresql-99'; publish
            { verb survey && verb begin && verb install; } >&2
            dpkg-query -W postgresql-99
            apt-get --simulate autoremove
            """
                .formatted(server));

    assertThat(output).contains("postgresql-99").doesNotContain("Remv");
  }

  @Test
  void aReplacedLibraryNeedsARestartOnlyIfTheClusterUsesIt() {
    String start =
        """
        publish
        install -D /usr/bin/sleep /opt/sbin/%1$s
        cp "$(ldd /usr/bin/sleep | awk '/libc.so/ { print $3 }')" /opt/libc.so.6
        LD_LIBRARY_PATH=/opt /opt/sbin/%1$s 600 &
        until grep -q /opt/libc /proc/$!/maps; do sleep 0.1; done
        """;
    String replace = "rm /opt/libc.so.6";
    assertThat(surveyAfter(start.formatted("corosync")).restart()).isFalse();
    assertThat(surveyAfter(start.formatted("ups-agent") + replace).restart()).isFalse();
    assertThat(surveyAfter(start.formatted("corosync") + replace).restart()).isTrue();
  }

  @Test
  void theSurveyOfASystemUpgradeFindsWhatWouldStayBehind() {
    String output =
        onHost(
            new ReleaseScript(SCRIPT).survey().input(),
            """
            publish bookworm; publish trixie; rm /etc/apt/sources.list.d/trixie.list
            SUITE=oldstable-security package zlib1g 2; publish oldstable-security bookworm-security
            mkdir -p /var/lib/pacemaker/cib /etc/apt/trusted.gpg.d /opt/etc /opt/work; touch /var/lib/pacemaker/cib/cib.xml
            export GNUPGHOME=/opt/work
            for digest in sha1 sha256; do
              gpg -q --batch --passphrase '' --cert-digest-algo $digest --quick-generate-key $digest rsa2048
              gpg --export =$digest >/etc/apt/trusted.gpg.d/$digest.gpg
            done
            mount -t tmpfs none /usr/lib/postgresql; install -D /dev/null /usr/lib/postgresql/15/lib/plpython3.so
            verb release-survey
            echo 'data /dev/sdb' >/opt/etc/integritytab; cp -a /etc/apt /etc/dpkg /opt/etc
            mount -t overlay -o lowerdir=/opt/etc:/etc none /etc; mount --bind /opt/etc/apt /etc/apt
            echo encrypted; verb release-survey
            """);

    String[] surveys = output.split("encrypted\n", 2);
    ReleaseSurvey survey = ReleaseSurvey.parse("bob", surveys[0]);
    assertThat(survey.obstacles())
        .contains(Finding.of("release.obstacle.stale", "bob", "oldstable-security"));
    assertThat(survey.notes())
        .contains(
            Message.of("release.note.weak-key", "bob", "/etc/apt/trusted.gpg.d/sha1.gpg"),
            Message.of("release.note.plpython", "bob"));
    // This repository lacks every package that the upgrade asks for.
    assertThat(surveys[0]).doesNotContain("systemd-cryptsetup");
    assertThat(surveys[1]).contains("systemd-cryptsetup");
  }
}
