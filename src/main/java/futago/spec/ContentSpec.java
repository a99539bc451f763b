package futago.spec;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What the databases need from both nodes.
///
/// @param sortLanguage the ICU locale of a new database
/// @param locales the C library's locales to install; without a sort language, a new database gets
///   the first one
/// @param encoding the encoding of a new database, if the file names one
/// @param extensions the extensions whose files must be installed
public record ContentSpec(
    Optional<SortLanguage> sortLanguage,
    List<SystemLocale> locales,
    Optional<String> encoding,
    List<String> extensions) {
  public static final ContentSpec UNSPECIFIED =
      new ContentSpec(Optional.empty(), List.of(), Optional.empty(), List.of());

  /// The first version in which a whole database can use ICU.
  private static final int FIRST_WITH_PROVIDERS = 15;

  public ContentSpec {
    locales = List.copyOf(locales);
    extensions = List.copyOf(extensions);
  }

  /// Returns the default for a new cluster, which sorts by the user's language. The talk's
  /// PostgreSQL keeps the talk's C locale.
  public static ContentSpec forNewCluster(String version) {
    return isConfigurable(version)
        ? UNSPECIFIED.sortedBy(SortLanguage.ofUser(), version)
        : UNSPECIFIED;
  }

  /// Whether `cluster.json` can set any of this for that version of PostgreSQL.
  public static boolean isConfigurable(String version) {
    return !version.equals("9.3");
  }

  /// Whether `CREATE DATABASE` has the option `LOCALE_PROVIDER`, whose default is the template's.
  public static boolean hasProviders(String version) {
    return version.matches("[0-9]{2}") && Integer.parseInt(version) >= FIRST_WITH_PROVIDERS;
  }

  /// Before ICU, the language becomes a locale of the C library. It stays in [#locales] after an
  /// upgrade, because the databases keep it.
  ContentSpec sortedBy(SortLanguage language, String version) {
    return hasProviders(version)
        ? new ContentSpec(Optional.of(language), locales, encoding, extensions)
        : new ContentSpec(
            Optional.empty(),
            Stream.concat(Stream.of(language.systemLocale()), locales.stream()).distinct().toList(),
            encoding,
            extensions);
  }

  /// Whether the file chooses how a new database sorts text.
  public boolean choosesLocale() {
    return sortLanguage.isPresent() || !locales.isEmpty();
  }

  /// Returns the C library's locale of a new database. Even with ICU, text search and pg_trgm use
  /// it to recognize letters.
  public SystemLocale defaultLocale() {
    if (sortLanguage.isPresent()) {
      return SystemLocale.C_UTF8;
    }
    return locales.isEmpty() ? SystemLocale.C : locales.getFirst();
  }

  /// Returns the encoding of a new database.
  public String defaultEncoding() {
    return encoding.or(defaultLocale()::encoding).orElse(DatabaseEncodings.UTF8);
  }

  /// Returns the options of `initdb` for the encoding and the locale. The log stays in English,
  /// because Futago's programs read it.
  public String initdbOptions() {
    return "-E %s --locale=%s%s%s"
        .formatted(
            defaultEncoding(),
            defaultLocale().name(),
            sortLanguage
                .map(each -> " --locale-provider=icu --icu-locale=" + each.tag())
                .orElse(""),
            choosesLocale() ? " --lc-messages=C" : "");
  }

  /// Returns the same as options of `CREATE DATABASE`, each after a space. The templates of an
  /// existing cluster might have another locale than the spec.
  public String createDatabaseOptions(String version) {
    if (!choosesLocale() && encoding.isEmpty()) {
      return "";
    }
    String provider =
        sortLanguage.map(each -> "icu ICU_LOCALE '" + each.tag() + "'").orElse("libc");
    return " TEMPLATE template0 ENCODING '%s' LOCALE '%s'%s"
        .formatted(
            defaultEncoding(),
            defaultLocale().name(),
            hasProviders(version) ? " LOCALE_PROVIDER " + provider : "");
  }
}
