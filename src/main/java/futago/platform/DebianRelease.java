package futago.platform;

import futago.spec.PlatformName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A Debian or Ubuntu release, described by how it differs from the other releases.
///
/// @param family the platform family
/// @param version the `VERSION_ID` in os-release
/// @param codename the release name in package repositories
/// @param postgresql the PostgreSQL major version that the release packages
/// @param hasSeparateModule whether DRBD's kernel module is in a separate package
/// @param handlers the directory of the DRBD fence-peer handlers that work with its Pacemaker
/// @param fencePackages how the release packages fence agents
record DebianRelease(
    PlatformName family,
    String version,
    String codename,
    String postgresql,
    boolean hasSeparateModule,
    String handlers,
    FencePackages fencePackages) {
  /// The supported releases. A release uses Futago's handlers if its drbd-utils cannot parse
  /// Pacemaker's output: 9.15 fails on the output of Pacemaker 2.1, and 9.22 on the timestamps that
  /// Pacemaker 3 uses for node states.
  static final List<DebianRelease> ALL =
      List.of(
          debian("12", "bookworm", "15", DrbdTools.STOCK_HANDLERS, FencePackages.TOGETHER),
          debian("13", "trixie", "17", DrbdTools.FUTAGO_HANDLERS, FencePackages.APART),
          ubuntu("22.04", "jammy", "14", true, DrbdTools.FUTAGO_HANDLERS, FencePackages.HALVED),
          ubuntu("24.04", "noble", "16", true, DrbdTools.STOCK_HANDLERS, FencePackages.HALVED),
          ubuntu("26.04", "resolute", "18", false, DrbdTools.FUTAGO_HANDLERS, FencePackages.APART));

  private static final List<String> SERVICES =
      List.of(
          ("postgresql.service drbd.service pacemaker.service corosync.service "
                  + "rsyslog.service chrony.service systemd-timesyncd.service ntpsec.service "
                  + "ntp.service")
              .split(" "));

  private static DebianRelease debian(
      String version, String codename, String postgresql, String handlers, FencePackages fence) {
    return new DebianRelease(
        PlatformName.DEBIAN_COROSYNC, version, codename, postgresql, false, handlers, fence);
  }

  private static DebianRelease ubuntu(
      String version,
      String codename,
      String postgresql,
      boolean hasSeparateModule,
      String handlers,
      FencePackages fence) {
    return new DebianRelease(
        PlatformName.UBUNTU_COROSYNC,
        version,
        codename,
        postgresql,
        hasSeparateModule,
        handlers,
        fence);
  }

  /// Returns the display name.
  String title() {
    return family.family() + " " + version;
  }

  private boolean isUbuntu() {
    return family == PlatformName.UBUNTU_COROSYNC;
  }

  boolean is(OsRelease os) {
    return os.id().equals(isUbuntu() ? "ubuntu" : "debian") && version.equals(os.versionId());
  }

  /// Returns the cluster packages. psmisc provides fuser for the Filesystem agent, and would be
  /// skipped because it is only recommended. Ubuntu packages the Filesystem and pgsql agents
  /// separately.
  private List<String> clusterPackages() {
    return Stream.concat(
            Stream.of("pacemaker", "corosync", "crmsh", "psmisc"),
            isUbuntu()
                ? Stream.of("resource-agents-base", "resource-agents-extra", "pacemaker-cli-utils")
                : Stream.of("resource-agents", "pacemaker-cli-utils"))
        .toList();
  }

  /// Returns the packages with DRBD's kernel module, as shell expressions. The first is a
  /// metapackage that covers future kernels; without it, DRBD would be missing after an upgrade and
  /// a reboot. It is derived from the installed kernels, because HWE kernels (`-hwe-22.04`) have
  /// their own. The second is for the running kernel and might no longer be in the repository.
  private List<String> modulePackages() {
    return hasSeparateModule
        ? List.of(
            "$(dpkg-query -W -f '${db:Status-Status} ${Package}\\n' 'linux-image-virtual*'"
                + " 'linux-image-generic*' 2>/dev/null | sed -n"
                + " 's/^installed linux-image-virtual/linux-image-extra-virtual/p;"
                + " s/^installed linux-image-generic/linux-image-generic/p' | grep . ||"
                + " uname -r | sed 's/.*-generic$/linux-image-extra-virtual/;"
                + " s/^[0-9].*-/linux-modules-extra-/')",
            "linux-modules-extra-$(uname -r)")
        : List.of();
  }

  Platform platform() {
    return new Platform(
        family,
        title(),
        codename,
        postgresql,
        clusterPackages(),
        // Separate from the cluster packages, so that installing a missing ping does not upgrade
        // Pacemaker.
        List.of("rsyslog", "logrotate", "iputils-ping", "openssl", "e2fsprogs", "dmsetup"),
        SERVICES,
        new Apt(isUbuntu() ? " NEEDRESTART_SUSPEND=1" : ""),
        new Systemd("/etc/default/"),
        new DebianFirewall(),
        MembershipLayer.COROSYNC,
        new PacemakerShell(ConfigurationTool.CRMSH),
        new DebianDisks(),
        new DrbdTools(
            DrbdSeries.EIGHT,
            List.of("drbd-utils"),
            modulePackages(),
            DrbdTools.CREATE,
            "cat /proc/drbd",
            handlers,
            true),
        PostgresqlLayout.DEBIAN,
        HostName.OWN_FILE,
        isUbuntu() ? SystemAutomation.BUSY : SystemAutomation.QUIET,
        fencePackages,
        Optional.empty(),
        Selinux.UNKNOWN);
  }
}
