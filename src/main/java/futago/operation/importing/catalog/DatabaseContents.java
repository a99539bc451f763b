package futago.operation.importing.catalog;

import java.util.List;
import java.util.Optional;

/// What one database of a source contains. See `database.sql`.
///
/// @param defaults the server's settings, as this database's clients get them
/// @param excluded the schemas and extensions that it has, and that are left out
public record DatabaseContents(
    Summary summary,
    List<Default> defaults,
    List<Extension> extensions,
    List<Collation> collations,
    List<RemoteView> remoteViews,
    List<String> excluded) {

  /// A materialized view that reads this other database through a foreign table.
  public record RemoteView(String name, String database) {}

  /// The size and the state of a database.
  ///
  /// @param tables the number of tables, without those of extensions and of Futago
  /// @param used whether it has any object of its own
  /// @param publicOwner the owner of the schema `public`; empty if that was dropped
  public record Summary(
      long bytes, long tables, boolean used, Optional<String> publicOwner, List<Notable> notable) {}

  /// Objects that need attention, such as the unlogged tables.
  ///
  /// @param names the first few of them
  public record Notable(String what, long count, List<String> names) {
    /// Lists the names, and how many more there are.
    public String listed() {
      return String.join(", ", names) + (count > names.size() ? ", … (%d)".formatted(count) : "");
    }
  }

  public record Default(String name, String value) {}

  /// An installed extension.
  ///
  /// @param column a column that has one of its types, if any
  public record Extension(String name, Optional<String> column) {}

  /// A collation that needs a locale of the operating system.
  ///
  /// @param predefined whether initdb has created it, so that `pg_dump` leaves it out
  public record Collation(String name, boolean predefined, String collate, String ctype) {}

  public Optional<Notable> notable(String what) {
    return summary.notable().stream().filter(each -> each.what().equals(what)).findFirst();
  }
}
