package futago.cluster.catalog;

import java.util.Optional;
import java.util.stream.Stream;

/// A table in which a restore has put the earlier rows of another one. Table names are qualified
/// and quoted.
///
/// @param original empty if the other table is gone, or has another name or owner now
public record RestoredTable(String database, String name, Optional<String> original) {
  /// `backup/staging.sh` writes this, followed by the original's name, as the table's comment.
  static final String MARK = "Rows that Futago restored from table ";

  /// Whether a user's text names this table, with or without the schema and the quotes.
  public boolean isNamed(String typed) {
    String table = name.replaceFirst("^(\"([^\"]|\"\")*\"|[^.]*)\\.", "");
    return Stream.of(name, table)
        .anyMatch(each -> each.equals(typed) || each.replaceAll("\"(\"?)", "$1").equals(typed));
  }
}
