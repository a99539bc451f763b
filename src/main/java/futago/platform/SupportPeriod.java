package futago.platform;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// How long a release receives security fixes. The dates come from distro-info-data, Red Hat's life
/// cycle page and PostgreSQL's versioning policy.
///
/// @param product the display name, such as `Debian 12`
/// @param end the last day of regular support
/// @param longTermEnd the last day of the free long-term support that follows, if there is any
public record SupportPeriod(String product, LocalDate end, Optional<LocalDate> longTermEnd) {
  private static final Map<String, String> POSTGRESQL =
      Map.of(
          "13", "2025-11-13",
          "14", "2026-11-12",
          "15", "2027-11-11",
          "16", "2028-11-09",
          "17", "2029-11-08",
          "18", "2030-11-14");

  private static final Map<String, String> DEBIAN_AND_UBUNTU =
      Map.of(
          "Debian 12", "2026-07-11",
          "Debian 13", "2028-08-09",
          "Ubuntu 22.04", "2027-06-01",
          "Ubuntu 24.04", "2029-05-31",
          "Ubuntu 26.04", "2031-05-29");

  private static final Map<String, String> LONG_TERM =
      Map.of("Debian 12", "2028-06-30", "Debian 13", "2030-06-30");

  private static final Map<Integer, String> ENTERPRISE_LINUX =
      Map.of(8, "2029-05-31", 9, "2032-05-31", 10, "2035-05-31");

  /// Returns the periods of all releases, sorted by name.
  public static List<SupportPeriod> all() {
    var ends = new TreeMap<>(DEBIAN_AND_UBUNTU);
    POSTGRESQL.forEach((version, end) -> ends.put("PostgreSQL " + version, end));
    ENTERPRISE_LINUX.forEach((major, end) -> ends.put("Enterprise Linux " + major, end));
    return ends.entrySet().stream()
        .flatMap(each -> of(each.getKey(), each.getValue()).stream())
        .toList();
  }

  /// The last day with security fixes.
  public LocalDate lastDay() {
    return longTermEnd.orElse(end);
  }

  /// Returns the period of a PostgreSQL major version; empty for that of the 2014 talk.
  public static Optional<SupportPeriod> ofPostgresql(String version) {
    return of("PostgreSQL " + version, POSTGRESQL.get(version));
  }

  /// Returns the period of an operating system; empty for that of the 2014 talk, and for one that
  /// Futago does not support.
  public static Optional<SupportPeriod> of(OsRelease os) {
    return DebianRelease.ALL.stream()
        .filter(release -> release.is(os))
        .findFirst()
        .flatMap(release -> of(release.title(), DEBIAN_AND_UBUNTU.get(release.title())))
        .or(() ->
            EnterpriseLinux.of(os, EnterpriseLinux.MACHINE)
                .flatMap(release -> of(release.title(), ENTERPRISE_LINUX.get(release.major()))));
  }

  private static Optional<SupportPeriod> of(String product, String end) {
    Optional<LocalDate> longTermEnd =
        Optional.ofNullable(LONG_TERM.get(product)).map(LocalDate::parse);
    return Optional.ofNullable(end)
        .map(date -> new SupportPeriod(product, LocalDate.parse(date), longTermEnd));
  }
}
