package futago.operation.importing.source;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a dump says about itself.
///
/// @param files the files to upload, by their names on the node
/// @param digest identifies the content
public record DumpContents(
    Format format, Map<String, Path> files, long bytes, String digest, Header header, Text text) {
  /// The formats of `pg_dump`, each of which can be compressed with gzip.
  public enum Format {
    PLAIN,
    UTF_16,
    CUSTOM,
    TAR,
    DIRECTORY
  }

  /// The facts about the server and its databases.
  ///
  /// @param serverVersion the version of the dumped server, like `server_version_num`, if known
  /// @param oldestReader the first major version of PostgreSQL whose programs can read the dump
  /// @param encoding the encoding of the dump's text, as PostgreSQL names it
  /// @param databases the databases that the dump creates
  public record Header(
      Optional<Integer> serverVersion,
      int oldestReader,
      String encoding,
      List<Database> databases) {}

  /// A database that the dump creates.
  ///
  /// @param locales the locales that it names; empty if it leaves them to the server
  public record Database(String name, Optional<String> encoding, List<String> locales) {
    private static final Pattern STATEMENT =
        Pattern.compile(
            "CREATE DATABASE (\"(?:[^\"]|\"\")*\"|\\S+) (WITH TEMPLATE = template0[^\\n]*);");
    private static final Pattern ENCODING = Pattern.compile(" ENCODING = '(\\w+)'");
    private static final Pattern LOCALE =
        Pattern.compile(" (?:LOCALE|LC_COLLATE|LC_CTYPE) = '((?:[^']|'')*)'");

    /// Finds the first statement by which `pg_dump` creates a database.
    static Optional<Database> find(String text) {
      return STATEMENT
          .matcher(text)
          .results()
          .findFirst()
          .map(found ->
              new Database(
                  found.group(1).replaceAll("^\"|\"$", ""),
                  ENCODING.matcher(found.group(2)).results().map(each -> each.group(1)).findFirst(),
                  LOCALE
                      .matcher(found.group(2))
                      .results()
                      .map(each -> each.group(1).replace("''", "'"))
                      .distinct()
                      .toList()));
    }
  }

  /// What other programs have done to an SQL file.
  ///
  /// @param recodedFrom the Unicode encoding in which an editor or PowerShell has saved it, if any
  /// @param hasCarriageReturns whether its lines end as on Windows
  /// @param hasClosingComment whether it is known to be complete
  /// @param samples lines with non-ASCII characters, if it was recoded
  public record Text(
      Optional<String> recodedFrom,
      boolean hasCarriageReturns,
      boolean hasClosingComment,
      List<String> samples) {
    static final Text ARCHIVE = new Text(Optional.empty(), false, true, List.of());
  }

  /// Converts a version such as `9.6.3` or `14.23 (Debian)` to the form of `server_version_num`.
  static Optional<Integer> versionNumber(String version) {
    Matcher parts = Pattern.compile("(\\d{1,2})(?:\\.(\\d{1,2}))?").matcher(version);
    if (!parts.lookingAt()) {
      return Optional.empty();
    }
    int first = Integer.parseInt(parts.group(1));
    return Optional.of(
        first * 10_000
            + (first < 10 && parts.group(2) != null ? Integer.parseInt(parts.group(2)) * 100 : 0));
  }
}
