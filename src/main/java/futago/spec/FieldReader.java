package futago.spec;

import futago.text.AnyEncoding;
import futago.text.AsciiNormalizer;
import futago.text.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads and validates the fields of one JSON object. Every getter records a problem with its field
/// and returns a placeholder (an empty `Optional`, an empty string or 0), so that one pass finds
/// all problems.
final class FieldReader {
  /// Longer than any reasonable name, address or path.
  private static final int MAX_TEXT_LENGTH = 1024;

  private final String path;
  private final Map<String, Json> members;
  private final Problems problems;

  /// Fields not to report as missing, because the parent is missing or a misspelling was already
  /// reported.
  private final Set<String> suppressed = new HashSet<>();

  private FieldReader(String path, Json.Members object, Problems problems, List<String> known) {
    this.path = path;
    this.members = object.values();
    this.problems = problems;
    members.keySet().stream()
        .filter(name -> !known.contains(name))
        .forEach(name -> rejectUnknown(name, known));
  }

  /// Returns the fields of a document's root object.
  ///
  /// @param known the allowed field names, separated by spaces
  static FieldReader of(Json document, Problems problems, String known) {
    return of(JsonPath.ROOT, document, problems, List.of(known.split(" ")));
  }

  private static FieldReader of(String path, Json value, Problems problems, List<String> known) {
    if (value instanceof Json.Members object) {
      return new FieldReader(path, object, problems, known);
    }
    String at = path.isEmpty() ? JsonPath.position(1, 1) : path;
    problems.add(at, Message.of("spec.type.object", value.described()));
    return absent(path, problems, known);
  }

  /// Returns the fields of a missing object that has already been reported.
  private static FieldReader absent(String path, Problems problems, List<String> known) {
    var fields = new FieldReader(path, new Json.Members(Map.of()), problems, known);
    fields.suppressed.addAll(known);
    return fields;
  }

  private void rejectUnknown(String name, List<String> known) {
    var free = known.stream().filter(field -> !members.containsKey(field)).toList();
    Optional<String> match = NearestName.to(name, free);
    match.ifPresent(suppressed::add);
    reject(
        name,
        match
            .map(field -> Message.of("spec.field.misspelt", field))
            .orElseGet(() -> Message.of("spec.field.unknown", String.join(", ", known))));
  }

  /// Records a problem with a field.
  void reject(String name, Message why) {
    problems.add(pathOf(name), why);
  }

  /// Records a problem with the object as a whole.
  void reject(Message why) {
    problems.add(path, why);
  }

  private String pathOf(String name) {
    return JsonPath.member(path, name);
  }

  boolean has(String name) {
    return members.containsKey(name);
  }

  boolean isEmptyList(String name) {
    return members.get(name) instanceof Json.Items(List<Json> values) && values.isEmpty();
  }

  /// Reads a required string; empty if it is missing or invalid.
  ///
  /// @param example a valid value, for the error message
  String required(String name, String example, Rule rule) {
    requirePresent(name, "\"" + example + "\"");
    return text(name, rule).orElse("");
  }

  /// Reads a string; the fallback if the field is omitted, and empty if it is invalid.
  String text(String name, Rule rule, String fallback) {
    return isOmitted(name) ? fallback : text(name, rule).orElse("");
  }

  Optional<String> text(String name, Rule rule) {
    return has(name) ? text(pathOf(name), members.get(name), rule) : Optional.empty();
  }

  private Optional<String> text(String at, Json found, Rule rule) {
    if (!(found instanceof Json.Text(String typed))) {
      problems.add(at, Message.of("spec.type.text", found.described()));
      return Optional.empty();
    }
    Rule combined = ((Rule) FieldReader::validateText).and(rule);
    String value = combined.validate(typed).isEmpty() ? typed : AsciiNormalizer.text(typed);
    Optional<Message> problem = combined.validate(value);
    problem.ifPresent(message -> problems.add(at, message));
    return problem.isEmpty() ? Optional.of(value) : Optional.empty();
  }

  /// Parses a string that might be a secret. The error message does not echo the value.
  ///
  /// @param key the message key for a value that cannot be parsed
  <T> Optional<T> parseSecret(String name, Function<String, Optional<T>> parser, String key) {
    Optional<T> match =
        members.get(name) instanceof Json.Text(String typed)
            ? parser.apply(typed)
            : Optional.empty();
    if (match.isEmpty()) {
      reject(name, Message.of(key));
    }
    return match;
  }

  /// Reads an array of strings or one comma-separated string. Invalid values are reported and
  /// omitted.
  List<String> textList(String name, Rule rule) {
    String at = pathOf(name);
    return switch (members.get(name)) {
      case null -> List.of();
      case Json.Items(List<Json> values) when values.isEmpty() ->
          text(at, new Json.Text(""), rule).stream().toList();
      case Json.Items(List<Json> values) ->
          IntStream.range(0, values.size())
              .mapToObj(i -> text(JsonPath.item(at, i), values.get(i), rule))
              .flatMap(Optional::stream)
              .toList();
      case Json.Text(String typed) when AsciiNormalizer.text(typed).matches("[\\s,;]*") ->
          text(at, new Json.Text(""), rule).stream().toList();
      case Json.Text(String typed) ->
          Stream.of(AsciiNormalizer.text(typed).split("[\\s,;]+"))
              .flatMap(each -> text(at, new Json.Text(each), rule).stream())
              .toList();
      case Json other -> text(at, other, rule).stream().toList();
    };
  }

  private static Optional<Message> validateText(String value) {
    if (value.isEmpty()) {
      return Optional.of(Message.of("spec.text.empty"));
    }
    if (value.length() > MAX_TEXT_LENGTH) {
      return Optional.of(Message.of("spec.text.long", DisplayText.of(value), value.length()));
    }
    if (value.indexOf(AnyEncoding.UNKNOWN) >= 0) {
      return Optional.of(Message.of("spec.text.encoding", DisplayText.of(value)));
    }
    // "CORP\taro" is valid JSON, with a tab in it.
    if (value.matches("(?s).*[\t\n\r\f\b].*")) {
      return Optional.of(Message.of("spec.text.escape", DisplayText.of(value)));
    }
    return DisplayText.hasInvisible(value)
        ? Optional.of(Message.of("spec.text.unseen", DisplayText.of(value)))
        : Optional.empty();
  }

  /// Reads a required object with arbitrary member names whose values are strings, numbers or
  /// booleans.
  SortedMap<String, String> textMap(String name, String example, Rule nameRule) {
    requirePresent(name, example);
    var texts = new TreeMap<String, String>();
    switch (members.get(name)) {
      case null -> {}
      case Json.Members(Map<String, Json> values) -> {
        var fields =
            new FieldReader(
                pathOf(name), new Json.Members(values), problems, List.copyOf(values.keySet()));
        values
            .keySet()
            .forEach(key -> fields.free(key, nameRule).ifPresent(text -> texts.put(key, text)));
      }
      case Json other -> mistyped(name, "spec.type.object", other);
    }
    return texts;
  }

  /// Reads an optional object with arbitrary member names.
  Map<String, Json> freeMembers(String name) {
    return switch (members.get(name)) {
      case null -> Map.of();
      case Json.Members(Map<String, Json> values) -> values;
      case Json other ->
          this.<Map<String, Json>>mistyped(name, "spec.type.object", other).orElse(Map.of());
    };
  }

  /// Records a problem with one of the [#freeMembers].
  void rejectMember(String name, String member, Message why) {
    problems.add(JsonPath.member(pathOf(name), member), why);
  }

  private Optional<String> free(String name, Rule nameRule) {
    Optional<Message> problem = nameRule.validate(name);
    if (problem.isPresent()) {
      reject(name, problem.get());
      return Optional.empty();
    }
    return switch (members.get(name)) {
      case Json.Numeral(String literal) -> Optional.of(literal);
      case Json.Flag(boolean value) -> Optional.of(value ? "1" : "0");
      default -> text(name, Rule.NONE);
    };
  }

  /// Reads an integer; the fallback if the field is omitted, and 0 if it is invalid.
  int number(String name, IntRange range, int fallback) {
    return isOmitted(name) ? fallback : number(name, range).orElse(0);
  }

  Optional<Integer> number(String name, IntRange range) {
    return switch (members.get(name)) {
      case null -> Optional.empty();
      case Json.Numeral(String literal) when literal.matches("-?[0-9]+") -> {
        // A literal of 19 or more characters is outside every range and might overflow a long.
        boolean good = literal.length() < 19 && range.contains(Long.parseLong(literal));
        if (!good) {
          reject(name, Message.of(range.key(), DisplayText.of(literal), range.min(), range.max()));
        }
        yield good ? Optional.of(Integer.valueOf(literal)) : Optional.empty();
      }
      case Json other -> mistyped(name, "spec.type.number", other);
    };
  }

  /// Reads a required integer; 0 if it is missing or invalid.
  int required(String name, String example, IntRange range) {
    requirePresent(name, example);
    return number(name, range).orElse(0);
  }

  boolean flag(String name) {
    return switch (members.get(name)) {
      case null -> false;
      case Json.Flag(boolean value) -> value;
      case Json other -> this.<Boolean>mistyped(name, "spec.type.flag", other).orElse(false);
    };
  }

  /// Reads a required object.
  FieldReader section(String name, String example, String known) {
    requirePresent(name, example);
    return has(name)
        ? optionalSection(name, known)
        : absent(pathOf(name), problems, List.of(known.split(" ")));
  }

  /// Reads an optional object. An omitted object is treated as empty.
  FieldReader optionalSection(String name, String known) {
    if (suppressed.contains(name)) {
      return absent(pathOf(name), problems, List.of(known.split(" ")));
    }
    Json value = members.getOrDefault(name, new Json.Members(Map.of()));
    return of(pathOf(name), value, problems, List.of(known.split(" ")));
  }

  /// Reads a required array of exactly two objects. Any other count is reported, and at most two
  /// are returned.
  List<FieldReader> pair(String name, String example, String known) {
    requirePresent(name, example);
    return switch (members.get(name)) {
      case null -> List.of();
      case Json.Items(List<Json> values) -> {
        if (values.size() != 2) {
          reject(name, Message.of("spec.nodes.count", values.size()));
        }
        yield items(name, values, 2, known);
      }
      case Json other ->
          this.<List<FieldReader>>mistyped(name, "spec.type.list", other).orElse(List.of());
    };
  }

  /// Reads an optional array of objects. A single object is also accepted without brackets.
  List<FieldReader> list(String name, int maxItems, String known) {
    return switch (members.get(name)) {
      case null -> List.of();
      case Json.Members one -> items(name, List.of(one), maxItems, known);
      case Json.Items(List<Json> values) -> {
        if (values.size() > maxItems) {
          reject(name, Message.of("spec.list.long", values.size(), maxItems));
        }
        yield items(name, values, maxItems, known);
      }
      case Json _ -> {
        reject(name, Message.of("spec.list.objects"));
        yield List.of();
      }
    };
  }

  private List<FieldReader> items(String name, List<Json> values, int maxItems, String known) {
    return IntStream.range(0, Math.min(maxItems, values.size()))
        .mapToObj(i ->
            of(JsonPath.item(pathOf(name), i), values.get(i), problems, List.of(known.split(" "))))
        .toList();
  }

  /// Whether a field is missing and no problem that explains this has been recorded yet.
  boolean isOmitted(String name) {
    return !has(name) && !suppressed.contains(name);
  }

  /// Records a problem if a field is missing.
  void requirePresent(String name, String example) {
    if (isOmitted(name)) {
      reject(name, Message.of("spec.field.missing", example));
    }
  }

  private <T> Optional<T> mistyped(String name, String key, Json found) {
    reject(name, Message.of(key, found.described()));
    return Optional.empty();
  }
}
