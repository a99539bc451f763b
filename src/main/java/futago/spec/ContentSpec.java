package futago.spec;

import java.util.List;
import java.util.Optional;

/// What the databases need from both nodes.
///
/// @param locales the locales to install; a new database gets the first one
/// @param encoding the encoding of a new database, if the file names one
/// @param extensions the extensions whose files must be installed
public record ContentSpec(
    List<SystemLocale> locales, Optional<String> encoding, List<String> extensions) {
  public static final ContentSpec UNSPECIFIED =
      new ContentSpec(List.of(), Optional.empty(), List.of());

  public ContentSpec {
    locales = List.copyOf(locales);
    extensions = List.copyOf(extensions);
  }

  /// Returns the locale of a new database.
  public SystemLocale defaultLocale() {
    return locales.isEmpty() ? SystemLocale.C : locales.getFirst();
  }

  /// Returns the encoding of a new database.
  public String defaultEncoding() {
    return encoding.or(defaultLocale()::encoding).orElse(DatabaseEncodings.UTF8);
  }
}
