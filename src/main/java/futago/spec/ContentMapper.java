package futago.spec;

import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// Reads and writes `sortLanguage`, `locale`, `encoding` and `extensions` in the `postgresql`
/// section.
final class ContentMapper {
  private static final int MAX_ITEMS = 100;
  private static final Rule LANGUAGE =
      Rule.of(name -> SortLanguage.parse(name).isPresent(), "sorting.unknown");
  private static final Rule LOCALE =
      Rule.of(name -> SystemLocale.parse(name).isPresent(), "spec.postgresql.locale");
  private static final Rule ENCODING =
      name ->
          DatabaseEncodings.named(name).isPresent()
              ? Optional.empty()
              : NameRules.oneOf(DatabaseEncodings.all()).validate(name);
  private static final Rule EXTENSION =
      Rule.matching("[a-z][a-z0-9_-]{0,62}", "spec.postgresql.extension");

  private ContentMapper() {}

  static ContentSpec read(FieldReader postgresql, String version) {
    var content =
        new ContentSpec(
            Optional.empty(),
            list(postgresql, "locale", LOCALE).stream()
                .flatMap(name -> SystemLocale.parse(name).stream())
                .toList(),
            postgresql.text("encoding", ENCODING).flatMap(DatabaseEncodings::named),
            list(postgresql, "extensions", EXTENSION));
    if (!content.defaultLocale().suits(content.defaultEncoding())) {
      postgresql.reject(
          "encoding",
          Message.of(
              "spec.postgresql.encoding",
              content.defaultEncoding(),
              content.defaultLocale().name()));
    }
    if (!ContentSpec.isConfigurable(version)) {
      Stream.of("sortLanguage", "locale", "encoding", "extensions")
          .filter(postgresql::has)
          .forEach(field -> postgresql.reject(field, Message.of("spec.postgresql.not-for-talk")));
    }
    Optional<SortLanguage> language =
        postgresql.text("sortLanguage", LANGUAGE).flatMap(SortLanguage::parse);
    language
        .flatMap(each -> conflict(each, content))
        .ifPresent(problem -> postgresql.reject("sortLanguage", problem));
    return language.map(each -> content.sortedBy(each, version)).orElse(content);
  }

  /// Returns why the other fields contradict a sort language, so that neither silently wins.
  private static Optional<Message> conflict(SortLanguage language, ContentSpec others) {
    // A list that begins with C is the way to install further locales.
    boolean onlyInstalls = others.locales().size() > 1 && others.defaultLocale().isBuiltIn();
    if (!others.locales().isEmpty() && !onlyInstalls) {
      return Optional.of(
          Message.of("sorting.locale-conflict", language.tag(), others.defaultLocale().name()));
    }
    return Optional.of(others.defaultEncoding())
        .filter(encoding -> !encoding.equals(DatabaseEncodings.UTF8))
        .map(encoding -> Message.of("sorting.encoding", encoding));
  }

  private static List<String> list(FieldReader postgresql, String field, Rule rule) {
    if (postgresql.isEmptyList(field)) {
      return List.of();
    }
    List<String> items = postgresql.textList(field, rule).stream().distinct().toList();
    if (items.size() > MAX_ITEMS) {
      postgresql.reject(field, Message.of("spec.list.long", items.size(), MAX_ITEMS));
    }
    return items;
  }

  static void write(ContentSpec content, ObjectNode postgresql) {
    content.sortLanguage().ifPresent(language -> postgresql.put("sortLanguage", language.tag()));
    if (content.locales().size() == 1) {
      postgresql.put("locale", content.locales().getFirst().name());
    } else if (!content.locales().isEmpty()) {
      content.locales().stream()
          .map(SystemLocale::name)
          .forEach(postgresql.putArray("locale")::add);
    }
    content.encoding().ifPresent(name -> postgresql.put("encoding", name));
    if (!content.extensions().isEmpty()) {
      content.extensions().forEach(postgresql.putArray("extensions")::add);
    }
  }
}
