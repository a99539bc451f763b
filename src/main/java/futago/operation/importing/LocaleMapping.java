package futago.operation.importing;

import futago.spec.DatabaseEncodings;
import futago.spec.SystemLocale;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the Linux locale for a locale of the source, which might run on Windows or macOS.
final class LocaleMapping {
  /// Such as `de_DE@euro` or `ja-JP`, and a Linux name whose character set is of no use.
  private static final Pattern CODES =
      Pattern.compile("([a-z]{2,3})(?:-[A-Z][a-z]{3})?[_-]([A-Z]{2})(?:\\.[\\w-]+)?(@[a-z]+)?");

  /// Such as `English_United States.1252`.
  private static final Pattern WINDOWS =
      Pattern.compile("([A-Z][a-z]+)[^_]*_(.+?)(?:\\.(?:\\d+|(?i:utf-?8)))?");

  /// The countries that Windows and Java name differently.
  private static final Map<String, String> COUNTRIES =
      Map.of(
          "Korea",
          "KR",
          "Czech Republic",
          "CZ",
          "Turkey",
          "TR",
          "People's Republic of China",
          "CN",
          "Hong Kong S.A.R.",
          "HK",
          "Hong Kong SAR",
          "HK");

  private LocaleMapping() {}

  /// Returns the same locale, or else the one for the same language and country.
  ///
  /// @param encoding the database's encoding, for a name that does not have its own
  static Optional<SystemLocale> find(String name, String encoding) {
    return SystemLocale.parse(name)
        .or(() ->
            DatabaseEncodings.charmap(
                    encoding.equals(DatabaseEncodings.SQL_ASCII)
                        ? DatabaseEncodings.UTF8
                        : encoding)
                .flatMap(charmap -> pattern(name).map(pattern -> pattern.formatted(charmap)))
                .flatMap(SystemLocale::parse));
  }

  /// Whether the locale comes from another C library, so that text might sort differently.
  static boolean isForeign(String name) {
    return !name.matches("C|POSIX|(C|[a-z]{2,3}_[A-Z]{2})([.@].*)?");
  }

  /// Returns the Linux name, with `%s` for the character set.
  private static Optional<String> pattern(String name) {
    Matcher codes = CODES.matcher(name);
    if (codes.matches()) {
      return Optional.of(
          codes.group(1) + "_" + codes.group(2) + ".%s" + Objects.toString(codes.group(3), ""));
    }
    if (name.equals("UTF-8")) {
      return Optional.of("C.%s");
    }
    Matcher windows = WINDOWS.matcher(name);
    return windows.matches()
        ? language(windows.group(1))
            .flatMap(language ->
                country(windows.group(2)).map(country -> language + "_" + country + ".%s"))
        : Optional.empty();
  }

  private static Optional<String> language(String name) {
    return name.equals("Norwegian")
        ? Optional.of("nb")
        : Stream.of(Locale.getISOLanguages())
            .map(Locale::of)
            .filter(locale -> locale.getDisplayLanguage(Locale.ENGLISH).equals(name))
            .map(Locale::getLanguage)
            .findFirst();
  }

  private static Optional<String> country(String name) {
    return Optional.ofNullable(COUNTRIES.get(name))
        .or(() ->
            Stream.of(Locale.getISOCountries())
                .filter(code -> Locale.of("", code).getDisplayCountry(Locale.ENGLISH).equals(name))
                .findFirst());
  }
}
