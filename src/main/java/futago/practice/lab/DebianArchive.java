package futago.practice.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The package repositories from which a lab installs Debian.
///
/// @param main the URL of the main repository
/// @param updates whether the main repository also has the `-updates` suite
/// @param security the URL of the security repository, if any
record DebianArchive(String main, boolean updates, Optional<String> security) {
  /// The fallback if the host's apt has no Debian repository.
  static final DebianArchive PUBLIC =
      new DebianArchive(
          "http://deb.debian.org/debian",
          true,
          Optional.of("http://deb.debian.org/debian-security"));

  private static final String RELEASE =
      "(?:bullseye|bookworm|trixie|forky|duke|sid|oldstable|stable|testing|unstable)";
  private static final Pattern MAIN = Pattern.compile(RELEASE);
  private static final Pattern UPDATES = Pattern.compile(RELEASE + "-updates");
  private static final Pattern SECURITY = Pattern.compile(RELEASE + "-security");

  /// Selects the official Debian repository from the host's apt sources, whichever release they are
  /// for. Repositories signed by a third party and those of other distributions are ignored.
  ///
  /// @param entries the host's apt sources
  /// @param mirror the mirror that the user specified; the security repository is still the host's
  static DebianArchive choose(List<AptEntry> entries, Optional<String> mirror) {
    List<AptEntry> debian = entries.stream().filter(DebianArchive::isDebian).toList();
    Optional<String> updates = first(debian, UPDATES);
    Optional<String> security = first(debian, SECURITY);
    if (mirror.isPresent()) {
      return new DebianArchive(mirror.get().replaceFirst("/+$", ""), false, security);
    }
    // Third parties also name suites "stable" or after Debian releases, so `-updates` identifies
    // Debian's own repository.
    return updates
        .or(() -> first(debian, MAIN).filter(address -> address.contains("debian")))
        .map(main -> new DebianArchive(main, updates.isPresent(), security))
        .orElse(PUBLIC);
  }

  /// Returns the lines of a `sources.list`.
  List<String> sources(Suite suite) {
    var lines = new ArrayList<String>();
    lines.add("deb " + main + " " + suite.codename() + " main");
    if (updates) {
      lines.add("deb " + main + " " + suite.codename() + "-updates main");
    }
    security.ifPresent(
        address -> lines.add("deb " + address + " " + suite.codename() + "-security main"));
    return lines;
  }

  private static boolean isDebian(AptEntry entry) {
    return entry.uri().matches("https?://.+")
        && entry.components().contains("main")
        && entry.signedBy().map(ring -> ring.contains("debian-archive")).orElse(true);
  }

  private static Optional<String> first(List<AptEntry> entries, Pattern suite) {
    return entries.stream()
        .filter(entry -> suite.matcher(entry.suite()).matches())
        .map(AptEntry::uri)
        .findFirst();
  }
}
