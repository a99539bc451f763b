package futago.spec;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The language by whose rules a new database sorts text and converts its case.
///
/// @param locale a supported language, optionally with a script and a country
public record SortLanguage(Locale locale) {
  /// The supported languages, as locales of the C library. The first of a language is its default.
  private static final List<Locale> KNOWN =
      Stream.of(
              ("af-ZA am-ET ar-SA ar-EG az-AZ be-BY bg-BG bn-BD bs-BA ca-ES cs-CZ cy-GB da-DK de-DE"
                      + " de-AT de-CH el-GR en-US en-AU en-CA en-GB en-IE en-IN en-NZ es-ES es-AR"
                      + " es-MX et-EE eu-ES fa-IR fi-FI fil-PH fo-FO fr-FR fr-BE fr-CA fr-CH ga-IE"
                      + " gl-ES gu-IN he-IL hi-IN hr-HR hu-HU hy-AM id-ID is-IS it-IT it-CH ja-JP"
                      + " ka-GE kk-KZ km-KH kn-IN ko-KR ky-KG lb-LU lo-LA lt-LT lv-LV mk-MK ml-IN"
                      + " mn-MN mr-IN ms-MY mt-MT my-MM nb-NO ne-NP nl-NL nl-BE nn-NO pa-IN pl-PL"
                      + " pt-PT pt-BR ro-RO ru-RU si-LK sk-SK sl-SI sq-AL sr-RS sv-SE sv-FI sw-KE"
                      + " ta-IN te-IN th-TH tr-TR uk-UA ur-PK uz-UZ vi-VN zh-CN zh-HK zh-TW")
                  .split(" "))
          .map(Locale::forLanguageTag)
          .toList();

  /// ICU has no special rules for English, so it suits most languages that are not listed.
  private static final SortLanguage ENGLISH = new SortLanguage(Locale.ENGLISH);

  private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());

  /// A language tag, or the name of a Linux locale.
  private static final Pattern CODES =
      Pattern.compile(
          "(?<language>[a-z]{2,3})(?:[-_](?<script>latn|cyrl|hans|hant))?"
              + "(?:[-_](?<country>[a-z]{2}|[0-9]{3}))?(?:\\.[\\w-]+)?(?:@(?:euro|(?<latin>latin)))?");

  /// Returns the proposal for a new cluster: the language of the control machine's user.
  public static SortLanguage ofUser() {
    return nearest(Locale.getDefault(Locale.Category.FORMAT));
  }

  static SortLanguage nearest(Locale user) {
    return parse(user.stripExtensions().toLanguageTag())
        .or(() -> parse(user.getLanguage()))
        .orElse(ENGLISH);
  }

  /// Returns the supported languages, without countries.
  public static List<SortLanguage> all() {
    return KNOWN.stream()
        .map(known -> new SortLanguage(Locale.of(known.getLanguage())))
        .distinct()
        .toList();
  }

  /// Parses `de`, `de-DE` or `de_DE.UTF-8`, or a name in English, Japanese or the language itself.
  public static Optional<SortLanguage> parse(String typed) {
    String text = folded(typed);
    return fromCodes(text).or(() -> fromName(text));
  }

  private static Optional<SortLanguage> fromCodes(String text) {
    Matcher codes = CODES.matcher(text);
    if (!codes.matches()) {
      return Optional.empty();
    }
    Locale locale =
        new Locale.Builder()
            // Linux knows Norwegian only by its two written forms.
            .setLanguage(codes.group("language").replaceFirst("^no$", "nb"))
            .setScript(codes.group("latin") == null ? codes.group("script") : "Latn")
            .setRegion(Objects.toString(codes.group("country"), ""))
            .build();
    return Optional.of(new SortLanguage(locale))
        .filter(language -> language.variants().findAny().isPresent())
        .filter(
            _ -> locale.getCountry().matches("[0-9]*") || COUNTRIES.contains(locale.getCountry()));
  }

  private static Optional<SortLanguage> fromName(String text) {
    return Stream.concat(all().stream(), KNOWN.stream().map(SortLanguage::new))
        .filter(language ->
            Stream.of(Locale.ENGLISH, Locale.JAPANESE, language.locale)
                .anyMatch(reader -> folded(language.nameIn(reader)).equals(text)))
        .findFirst();
  }

  private static String folded(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
  }

  /// Returns the name for `cluster.json` and for ICU, such as `de-DE`.
  public String tag() {
    return locale.toLanguageTag();
  }

  /// Returns the name for people, such as "German (Germany)".
  public String nameIn(Locale reader) {
    return locale.getDisplayName(reader);
  }

  /// Returns the nearest locale of the C library.
  SystemLocale systemLocale() {
    Locale nearest =
        variants()
            .filter(known -> known.getCountry().equals(locale.getCountry()))
            .findFirst()
            .orElseGet(() -> variants().findFirst().orElseThrow());
    return SystemLocale.parse(nearest + ".UTF-8").orElseThrow();
  }

  private Stream<Locale> variants() {
    return KNOWN.stream().filter(known -> known.getLanguage().equals(locale.getLanguage()));
  }
}
