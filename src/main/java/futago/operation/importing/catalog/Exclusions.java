package futago.operation.importing.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The schemas and extensions that an import leaves out, in every database.
public record Exclusions(List<String> schemas, List<String> extensions) {
  public static final Exclusions NONE = new Exclusions(List.of(), List.of());

  public List<String> names() {
    return Stream.concat(schemas.stream(), extensions.stream()).toList();
  }

  /// Whether a name can be written as a pattern that PostgreSQL, sed and awk all read alike.
  public static boolean isSupported(String name) {
    return name.matches("(?!pg_catalog$)[^\\p{Cntrl}\\\\^\\[\\]\"'/]{1,63}");
  }

  /// Matches the schemas that are not copied, which include PostgreSQL's own.
  public String schemaPattern() {
    return schemas.isEmpty() ? "^pg_" : "^pg_|^" + anyOf(schemas) + "$";
  }

  public String extensionPattern() {
    return "^" + anyOf(extensions) + "$";
  }

  /// Matches the first words of a statement about something that is left out; empty if nothing is.
  public String objectPattern() {
    var patterns = new ArrayList<String>();
    schemas.forEach(name -> patterns.add(" \"?" + escape(name) + "\"?[.]"));
    extensions.forEach(
        name -> patterns.add(" EXTENSION (IF NOT EXISTS )?\"?" + escape(name) + "\"?$"));
    return String.join("|", patterns);
  }

  /// Returns the commands of sed(1) that delete the rows of those schemas from a dump.
  public List<String> rowDeletions() {
    return schemas.stream()
        .map(name -> "/^COPY \"*" + escape(name) + "\"*[.].* FROM stdin;$/,/^\\\\\\.$/d")
        .toList();
  }

  private static String anyOf(List<String> names) {
    return names.stream().map(Exclusions::escape).collect(Collectors.joining("|", "(", ")"));
  }

  private static String escape(String name) {
    return name.replaceAll("[.$*+?(){}|]", "[$0]");
  }
}
