package futago.cluster.catalog;

import futago.cluster.sql.QueryException;
import futago.cluster.sql.Rows;
import futago.cluster.sql.Sql;
import futago.command.Run;
import futago.command.Template;
import futago.remote.RemoteException;
import futago.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A restored table and its original. Rows are matched by their text, because not every type has an
/// equality operator.
///
/// @param freeBytes the free space on the data disk
public record TablePair(RestoredTable copy, String original, Layout layout, long freeBytes) {
  /// New rows take space in the table, in its indexes and in the WAL.
  private static final int SPACE_FACTOR = 4;

  /// @param columns those that both tables have, except generated ones
  /// @param key the columns that identify a row; empty if there are none
  /// @param lostColumns those that only the copy has
  /// @param bytes the size of the copy
  record Layout(
      String owner,
      String searchPath,
      List<Column> columns,
      List<String> key,
      List<String> lostColumns,
      long bytes) {}

  /// @param conversion the cast to the column's current type, if that has changed
  /// @param rounding the same with the length or precision, which an `INSERT` checks itself
  /// @param sequence the sequence that numbers the column
  record Column(String name, String conversion, String rounding, Optional<String> sequence) {}

  /// The copy must have an original.
  public static TablePair read(ActiveServer server, RestoredTable copy)
      throws QueryException, RemoteException, InterruptedException {
    String original = copy.original().orElseThrow();
    Map<String, String> names =
        Map.of("copy", Sql.literal(copy.name()), "original", Sql.literal(original));
    Layout layout =
        Rows.query(server, copy.database(), "databases/copy-layout", names)
            .single("layout", Layout.class);
    if (layout.columns().isEmpty()) {
      throw new QueryException("the two tables have no column in common");
    }
    return new TablePair(copy, original, layout, server.freeBytes());
  }

  /// Estimates the space that the missing rows need.
  public long bytesToPutBack(Comparison comparison) {
    return (long)
        ((double) SPACE_FACTOR * layout.bytes() * comparison.missing() / comparison.restored());
  }

  /// Says which columns exist only in the copy, if any.
  public Optional<Message> lostColumns() {
    return Optional.of(layout.lostColumns())
        .filter(names -> !names.isEmpty())
        .map(names -> Message.of("databases.lost-columns", original, String.join(", ", names)));
  }

  /// Reads both tables in full, and locks no row.
  public Comparison compare(ActiveServer server)
      throws QueryException, RemoteException, InterruptedException {
    String changed = hasKey() ? absent(this::digest) : missing();
    String query =
        """
        SELECT jsonb_build_object('kind', 'comparison', 'hasKey', %s, 'restored', (SELECT count(*) FROM %s),
          'current', (SELECT count(*) FROM %s), 'missing', missing, 'different', changed - missing)
        FROM (SELECT count(*) AS missing FROM %s) m, (SELECT count(*) AS changed FROM %s) c
        """
            .formatted(hasKey(), copy.name(), original, missing(), changed);
    return Rows.of(server.query(copy.database(), asOwner(query, false), Run.NO_DEADLINE))
        .single("comparison", Comparison.class);
  }

  /// Returns the statements that insert the missing rows, and keep their numbers from being given
  /// out again.
  public List<String> putBack() {
    var statements = new ArrayList<String>();
    statements.add(
        "INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE\n  SELECT %s FROM %s"
            .formatted(
                original,
                String.join(", ", names()),
                layout.columns().stream()
                    .map(column -> column.name() + column.conversion())
                    .collect(Collectors.joining(", ")),
                missing()));
    for (Column column : layout.columns()) {
      column
          .sequence()
          .map(sequence ->
              "SELECT setval(%s, max(%s)) FROM %s\n  HAVING max(%2$s) >= (SELECT last_value FROM %s)"
                  .formatted(Sql.literal(sequence), column.name(), original, sequence))
          .ifPresent(statements::add);
    }
    return statements;
  }

  /// Returns the script that runs [#putBack] in one transaction.
  public String putBackScript() {
    return asOwner(Sql.script(putBack().stream()) + "SELECT NULL::jsonb", true);
  }

  /// Sorting must not fill the disk of the live database.
  private String asOwner(String statements, boolean commits) {
    return Template.render(
        "databases/as-owner.sql",
        Map.of(
            "owner", layout.owner(),
            "searchPath", Sql.assignment("search_path", layout.searchPath()),
            "statements", Sql.literal(statements),
            "temporaryKib", Math.min(freeBytes / 1024 / SPACE_FACTOR, Integer.MAX_VALUE),
            "commits", commits));
  }

  private boolean hasKey() {
    return !layout.key().isEmpty();
  }

  private List<String> names() {
    return layout.columns().stream().map(Column::name).toList();
  }

  /// Returns the `FROM` clause for the rows that the original lacks. Without a key, equal rows are
  /// numbered, so that each one counts.
  private String missing() {
    if (hasKey()) {
      return absent(table -> text(table, layout.key()));
    }
    return """
    (SELECT *, row_number() OVER (PARTITION BY %3$s) AS futago_number FROM %1$s old) old
      LEFT JOIN (SELECT %4$s AS futago_row, count(*) AS futago_count FROM %2$s live GROUP BY 1) live
        ON futago_row = %3$s
      WHERE futago_number > coalesce(futago_count, 0)\
    """
        .formatted(copy.name(), original, digest("old"), digest("live"));
  }

  private String absent(UnaryOperator<String> identity) {
    return "%s old\n  WHERE NOT EXISTS (SELECT FROM %s live WHERE %s = %s)"
        .formatted(copy.name(), original, identity.apply("live"), identity.apply("old"));
  }

  private String digest(String table) {
    return "md5(" + text(table, names()) + ")";
  }

  private String text(String table, List<String> names) {
    return layout.columns().stream()
        .filter(column -> names.contains(column.name()))
        .map(column -> table + "." + column.name() + (table.equals("old") ? column.rounding() : ""))
        .collect(Collectors.joining(", ", "ROW(", ")::text"));
  }
}
