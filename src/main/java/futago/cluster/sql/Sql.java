package futago.cluster.sql;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Quotes names and values for statements. Futago's sessions have `standard_conforming_strings` on.
public final class Sql {
  private static final Pattern LIST_ITEM = Pattern.compile("\"((?:[^\"]|\"\")*)\"|[^,\\s]+");

  private Sql() {}

  public static String name(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /// Returns quoted names, separated by commas.
  public static String names(List<String> names) {
    return names.stream().map(Sql::name).collect(Collectors.joining(", "));
  }

  public static String literal(String value) {
    return "'" + value.replace("'", "''") + "'";
  }

  public static String literalOrNull(Optional<String> value) {
    return value.map(Sql::literal).orElse("NULL");
  }

  /// Returns `NAME = VALUE` for a `SET` clause.
  public static String assignment(String setting, String value) {
    return name(setting)
        + " = "
        + (setting.equals("search_path") ? schemas(value) : literal(value));
  }

  /// A search path must be given as one literal for each schema.
  private static String schemas(String path) {
    String list =
        LIST_ITEM
            .matcher(path)
            .results()
            .map(item ->
                item.group(1) == null
                    ? item.group().toLowerCase(Locale.ROOT)
                    : item.group(1).replace("\"\"", "\""))
            .map(Sql::literal)
            .collect(Collectors.joining(", "));
    return list.isEmpty() ? "''" : list;
  }

  /// Joins statements into a script.
  public static String script(Stream<String> statements) {
    return statements
        .map(statement -> statement + (statement.endsWith("\\gexec") ? "\n" : ";\n"))
        .collect(Collectors.joining());
  }
}
