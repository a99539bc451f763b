package futago.platform;

import futago.spec.PlatformName;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// RHEL or one of its rebuilds, with Corosync. To support a new release with unchanged package
/// names, increment {@link #NEWEST}.
///
/// @param distribution the vendor's distribution
/// @param major the major release, such as 9
record EnterpriseLinux(Distribution distribution, int major) {
  private static final int OLDEST = 8;
  private static final int NEWEST = 10;

  /// The first release in which the kernel needs an SELinux policy to start DRBD's handlers, and in
  /// which PostgreSQL is not a dnf module.
  private static final int CONFINED_KERNEL = 10;

  /// The only architecture for which ELRepo builds DRBD.
  static final String MACHINE = "x86_64";

  private static final List<String> SERVICES =
      List.of(
          ("postgresql-%s.service drbd.service pacemaker.service corosync.service "
                  + "rsyslog.service chronyd.service")
              .split(" "));

  /// A distribution, with its `ID` in os-release and its display name.
  enum Distribution {
    RHEL("rhel", "RHEL"),
    ROCKY("rocky", "Rocky Linux"),
    ALMA("almalinux", "AlmaLinux"),
    ORACLE("ol", "Oracle Linux");

    private final String id;
    private final String title;

    Distribution(String id, String title) {
      this.id = id;
      this.title = title;
    }

    private Repositories repositories(int major) {
      List<String> enable =
          this == RHEL
              ? List.of("subscription-manager", "repos", "--enable")
              : List.of("dnf", "config-manager", "--set-enabled");
      String addOn =
          switch (this) {
            case RHEL -> "rhel-%d-for-%s-highavailability-rpms".formatted(major, MACHINE);
            case ROCKY, ALMA -> major == OLDEST ? "ha" : "highavailability";
            case ORACLE -> "ol" + major + "_addons";
          };
      String appStream =
          switch (this) {
            case RHEL -> "rhel-%d-for-%s-appstream-rpms".formatted(major, MACHINE);
            case ROCKY, ALMA -> "appstream";
            case ORACLE -> "ol" + major + "_appstream";
          };
      String builder =
          switch (this) {
            case RHEL -> "codeready-builder-for-rhel-%d-%s-rpms".formatted(major, MACHINE);
            case ROCKY, ALMA -> "crb";
            case ORACLE -> "ol" + major + "_codeready_builder";
          };
      return major < CONFINED_KERNEL
          ? new Repositories(major, addOn, enable, "", "")
          : new Repositories(major, addOn, enable, appStream, builder);
    }
  }

  /// Returns the release that matches a host, or empty if there is none.
  ///
  /// @param machine the output of `uname -m`
  static Optional<EnterpriseLinux> of(OsRelease os, String machine) {
    return all()
        .filter(each -> each.distribution.id.equals(os.id()))
        .filter(each -> os.versionId().matches(each.major + "(\\..*)?"))
        .filter(_ -> machine.equals(MACHINE))
        .findFirst();
  }

  private static Stream<EnterpriseLinux> all() {
    return IntStream.rangeClosed(OLDEST, NEWEST)
        .boxed()
        .flatMap(major ->
            Arrays.stream(Distribution.values())
                .map(distribution -> new EnterpriseLinux(distribution, major)));
  }

  /// Returns the release to assume when no host has been inspected.
  static EnterpriseLinux planned() {
    return new EnterpriseLinux(Distribution.ROCKY, 9);
  }

  /// Lists all supported releases, for messages.
  static String titles() {
    return Arrays.stream(Distribution.values())
        .map(each -> each.title + " " + OLDEST + " – " + NEWEST)
        .collect(Collectors.joining(", "));
  }

  /// Returns the cluster packages. On releases with a confined kernel, DRBD's SELinux policy is a
  /// separate package that must be installed before DRBD's tools.
  private List<String> clusterPackages() {
    return Stream.concat(
            Stream.of(
                "pacemaker",
                "corosync",
                "libknet1-plugins-all",
                "pcs",
                "resource-agents",
                "psmisc",
                "policycoreutils-python-utils"),
            major < CONFINED_KERNEL ? Stream.of() : Stream.of("selinux-policy-targeted-extra"))
        .toList();
  }

  /// Returns the packages of the other programs that Futago's scripts call. Pacemaker only
  /// recommends tar. From release 9 on, pcs brings python3.
  private List<String> systemPackages() {
    return Stream.concat(
            Stream.of(
                "rsyslog", "logrotate", "iputils", "openssl", "e2fsprogs", "device-mapper", "tar"),
            major == OLDEST ? Stream.of("python36") : Stream.of())
        .toList();
  }

  /// Returns the display name.
  String title() {
    return distribution.title + " " + major;
  }

  Platform platform() {
    String drbd = major == OLDEST ? "drbd90" : "drbd9x";
    return new Platform(
        PlatformName.EL_COROSYNC,
        title(),
        "el" + major,
        "18",
        clusterPackages(),
        systemPackages(),
        SERVICES,
        new Dnf(),
        new Systemd("/etc/sysconfig/"),
        new Firewalld(),
        MembershipLayer.COROSYNC,
        new PacemakerShell(ConfigurationTool.PCS),
        new DebianDisks(),
        DrbdTools.nine(List.of("kmod-" + drbd, drbd + "-utils"), List.of()),
        PostgresqlLayout.pgdg("scram-sha-256"),
        HostName.OWN_FILE,
        SystemAutomation.FORGETFUL,
        FencePackages.FEWER,
        Optional.of(distribution.repositories(major)),
        major < CONFINED_KERNEL ? Selinux.KEPT : Selinux.KERNEL_CONFINED);
  }
}
