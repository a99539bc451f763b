package futago.platform;

import java.util.List;
import java.util.Optional;

/// Platform trait: the package repositories to configure on Enterprise Linux.
///
/// @param major the major release, which is part of the PGDG and ELRepo URLs
/// @param addOn the distribution's repository with the cluster software, disabled by default
/// @param enable the command that enables a repository, without the repository name
/// @param appStream the repository whose PostgreSQL packages have the same names as PGDG's; empty
///   if PostgreSQL is a dnf module, which can be disabled
/// @param builder the repository with DRBD's SELinux policy; empty if the base policy includes it
public record Repositories(
    int major, String addOn, List<String> enable, String appStream, String builder) {
  public Repositories {
    enable = List.copyOf(enable);
  }

  /// Returns the URL of the package that adds the PGDG repository.
  public String pgdg() {
    return "https://download.postgresql.org/pub/repos/yum/reporpms/EL-%d-x86_64/pgdg-redhat-repo-latest.noarch.rpm"
        .formatted(major);
  }

  /// Returns the URL of the PGDG repository for a major version.
  public String pgdgPackages(String version) {
    return "https://download.postgresql.org/pub/repos/yum/%s/redhat/rhel-%d-x86_64/"
        .formatted(version, major);
  }

  /// Returns the URL to which PGDG moves a version after its end of life; empty for a later one.
  public Optional<String> pgdgArchive(String version) {
    return Optional.of(
            "https://yum-archive.postgresql.org/%s/redhat/rhel-%d-x86_64/"
                .formatted(version, major))
        .filter(_ -> Double.parseDouble(version) <= 14);
  }

  /// Returns the URL of the ELRepo repository.
  public String elrepoPackages() {
    return "https://elrepo.org/linux/elrepo/el%d/x86_64/".formatted(major);
  }

  /// Returns the URL of the package that adds the ELRepo repository.
  public String elrepo() {
    return "https://www.elrepo.org/elrepo-release-%1$d.el%1$d.elrepo.noarch.rpm".formatted(major);
  }
}
