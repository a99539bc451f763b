package futago.spec;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A locale of the nodes' C library, such as `ja_JP.UTF-8`.
///
/// @param name the name as it was written
/// @param definition the file in `/usr/share/i18n/locales` from which it is generated
/// @param encoding PostgreSQL's name for its encoding; empty for `C`, which suits every encoding
public record SystemLocale(String name, String definition, Optional<String> encoding) {
  public static final SystemLocale C = new SystemLocale("C", "C", Optional.empty());

  /// Sorts by code point and knows all of Unicode's letters. Every node has it.
  public static final SystemLocale C_UTF8 =
      new SystemLocale("C.UTF-8", "C", Optional.of(DatabaseEncodings.UTF8));

  private static final Pattern NAME =
      Pattern.compile(
          "(?<language>C|[a-z]{2,3}_[A-Z]{2})\\.(?<charset>[\\w-]+)(?<modifier>@[a-z]+)?");

  /// Parses a name; empty unless it is `C` or `POSIX`, or has a character set that PostgreSQL
  /// supports.
  public static Optional<SystemLocale> parse(String name) {
    if (name.equals("C") || name.equals("POSIX")) {
      return Optional.of(new SystemLocale(name, "C", Optional.empty()));
    }
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String definition = parts.group("language") + Objects.toString(parts.group("modifier"), "");
    return DatabaseEncodings.named(parts.group("charset"))
        .filter(encoding -> DatabaseEncodings.charmap(encoding).isPresent())
        .map(encoding -> new SystemLocale(name, definition, Optional.of(encoding)));
  }

  /// Whether every node has it, so that it need not be generated.
  public boolean isBuiltIn() {
    return definition.equals("C")
        && encoding.orElse(DatabaseEncodings.UTF8).equals(DatabaseEncodings.UTF8);
  }

  /// Whether a database in this encoding can use it.
  public boolean suits(String databaseEncoding) {
    return databaseEncoding.equals(DatabaseEncodings.SQL_ASCII)
        || encoding.map(databaseEncoding::equals).orElse(true);
  }

  /// Returns the arguments of localedef(1) as one word: `NAME:DEFINITION:CHARMAP`.
  public String recipe() {
    return String.join(
        ":", name, definition, encoding.flatMap(DatabaseEncodings::charmap).orElseThrow());
  }
}
