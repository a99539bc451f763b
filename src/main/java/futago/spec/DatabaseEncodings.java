package futago.spec;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// PostgreSQL's server encodings, and the character sets of the locales that go with them.
public final class DatabaseEncodings {
  public static final String UTF8 = "UTF8";

  /// Stores bytes without checking them, and works with every locale.
  public static final String SQL_ASCII = "SQL_ASCII";

  /// Each entry is PostgreSQL's name, followed by glibc's if glibc has locales in that encoding.
  private static final List<List<String>> NAMES =
      Stream.of(
              ("UTF8=UTF-8 SQL_ASCII EUC_JP=EUC-JP EUC_JIS_2004 EUC_CN=GB2312 EUC_KR=EUC-KR"
                      + " EUC_TW=EUC-TW LATIN1=ISO-8859-1 LATIN2=ISO-8859-2 LATIN3=ISO-8859-3"
                      + " LATIN4=ISO-8859-4 LATIN5=ISO-8859-9 LATIN6=ISO-8859-10 LATIN7=ISO-8859-13"
                      + " LATIN8=ISO-8859-14 LATIN9=ISO-8859-15 LATIN10=ISO-8859-16"
                      + " ISO_8859_5=ISO-8859-5 ISO_8859_6=ISO-8859-6 ISO_8859_7=ISO-8859-7"
                      + " ISO_8859_8=ISO-8859-8 KOI8R=KOI8-R KOI8U=KOI8-U WIN866 WIN874"
                      + " WIN1250=CP1250 WIN1251=CP1251 WIN1252=CP1252 WIN1253=CP1253"
                      + " WIN1254=CP1254 WIN1255=CP1255 WIN1256=CP1256 WIN1257=CP1257"
                      + " WIN1258=CP1258")
                  .split(" "))
          .map(entry -> List.of(entry.split("=")))
          .toList();

  private DatabaseEncodings() {}

  static List<String> all() {
    return NAMES.stream().map(List::getFirst).toList();
  }

  /// Returns PostgreSQL's name for any spelling of an encoding, such as `utf-8`.
  public static Optional<String> named(String spelling) {
    return NAMES.stream()
        .filter(names -> names.stream().anyMatch(name -> key(name).equals(key(spelling))))
        .map(List::getFirst)
        .findFirst();
  }

  /// Returns glibc's name for an encoding; empty if it can be used only with the C locale.
  public static Optional<String> charmap(String encoding) {
    return NAMES.stream()
        .filter(names -> names.size() == 2 && names.getFirst().equals(encoding))
        .map(List::getLast)
        .findFirst();
  }

  private static String key(String name) {
    return name.replaceAll("[-_]", "").toUpperCase(Locale.ROOT);
  }
}
