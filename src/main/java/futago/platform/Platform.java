package futago.platform;

import futago.spec.PlatformName;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The platform of both hosts, as one implementation per trait. Stages should use the traits rather
/// than branch on the name.
///
/// @param name the OS family and cluster stack
/// @param title the display name, such as `Debian 12`
/// @param codename the release name in package repositories, such as `bookworm` or `el6.x86_64`
/// @param distributionPostgresql the major version in the platform's default repositories: the
///   distribution's own on Debian, PGDG in the 2014 talk
/// @param clusterPackages Pacemaker, its membership layer and shell, the resource agents and the
///   programs that they call
/// @param systemPackages the packages that the OS settings stage needs
/// @param watchedServices the services whose state any step queries; `%s` stands for PostgreSQL's
///   major version
/// @param packages the package manager
/// @param services the service manager
/// @param firewall the firewall
/// @param membership the cluster membership layer
/// @param shell the commands that query and control Pacemaker
/// @param disks the commands that inspect and prepare disks
/// @param drbd DRBD's series and tools
/// @param postgresql how PostgreSQL is packaged
/// @param hostName where the host name is stored
/// @param systemAutomation the system's automatic behavior that can disturb a cluster
/// @param fencePackages how fence agents are packaged
/// @param repositories the additional package repositories to configure, if any
/// @param selinux how SELinux restricts the cluster
public record Platform(
    PlatformName name,
    String title,
    String codename,
    String distributionPostgresql,
    List<String> clusterPackages,
    List<String> systemPackages,
    List<String> watchedServices,
    PackageManager packages,
    Services services,
    Firewall firewall,
    MembershipLayer membership,
    ClusterShell shell,
    Disks disks,
    DrbdTools drbd,
    PostgresqlLayout postgresql,
    HostName hostName,
    SystemAutomation systemAutomation,
    FencePackages fencePackages,
    Optional<Repositories> repositories,
    Selinux selinux) {
  public Platform {
    clusterPackages = List.copyOf(clusterPackages);
    systemPackages = List.copyOf(systemPackages);
    watchedServices = List.copyOf(watchedServices);
  }

  /// Returns the packages for a PostgreSQL major version.
  public List<String> postgresqlPackages(String version) {
    return postgresql.packages(version);
  }

  /// Returns the binary directory of a PostgreSQL major version.
  public String postgresqlPrograms(String version) {
    return postgresql.programs(version);
  }

  /// Returns Futago's own DRBD handler scripts, and the file that they read.
  public List<String> drbdScripts() {
    var scripts = new ArrayList<>(drbd.wrapperScripts());
    if (membership == MembershipLayer.COROSYNC) {
      scripts.add(DrbdTools.NODE_NAME_FILE);
      scripts.add(DrbdTools.FUTAGO_FENCE_PEER);
      scripts.add(DrbdTools.FUTAGO_UNFENCE_PEER);
    }
    return scripts;
  }

  /// Returns a warning if no cluster has ever been built on real nodes of this platform.
  public Optional<Message> untestedNotice() {
    if (!List.of("bookworm", "trixie").contains(codename)) {
      return Optional.of(Message.of("platform.untested", title));
    }
    return Optional.of(Message.of("platform.untested", "DRBD 9"))
        .filter(_ -> drbd.series() == DrbdSeries.NINE);
  }

  /// Whether a watchdog can be the second fencing level. Pacemaker before 2.1.6 leaves the wait for
  /// it out of the fencing timeout.
  public boolean supportsWatchdog() {
    return name.hasCorosync() && !List.of("bookworm", "jammy").contains(codename);
  }

  /// Whether the pgBackRest that is installed with this PostgreSQL version supports SFTP.
  public boolean supportsSftpBackups(String postgresqlVersion) {
    return !postgresqlVersion.equals(distributionPostgresql)
        || !List.of("bookworm", "jammy").contains(codename);
  }

  /// Returns a copy with different DRBD tools.
  public Platform with(DrbdTools other) {
    return with(other, systemAutomation);
  }

  /// Returns a copy with different automatic system behavior.
  public Platform with(SystemAutomation other) {
    return with(drbd, other);
  }

  private Platform with(DrbdTools tools, SystemAutomation automation) {
    return new Platform(
        name,
        title,
        codename,
        distributionPostgresql,
        clusterPackages,
        systemPackages,
        watchedServices,
        packages,
        services,
        firewall,
        membership,
        shell,
        disks,
        tools,
        postgresql,
        hostName,
        automation,
        fencePackages,
        repositories,
        selinux);
  }
}
