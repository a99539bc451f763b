package futago.practice.workshop;

import java.sql.SQLException;
import java.util.List;

/// A small table in the cluster's database, in which users write their own rows. Each method uses
/// the database on one node, because in a split brain there are two. The methods block.
public interface GuestBook {
  String TABLE = "futago_guestbook";
  String CREATE = "CREATE TABLE IF NOT EXISTS " + TABLE + " (id bigint, node text, message text)";
  String DROP = "DROP TABLE IF EXISTS " + TABLE;
  String SELECT = "SELECT id, node, message FROM " + TABLE + " ORDER BY id";

  /// The limit for a message, in characters.
  int LONGEST_MESSAGE = 200;

  /// A row.
  ///
  /// @param id the time of writing, in milliseconds
  /// @param node the node that committed the row
  record Entry(long id, String node, String message) {
    /// The message on one line. The user's own SQL can have written one of any length.
    public String shortMessage() {
      return message
          .substring(0, Math.min(message.length(), LONGEST_MESSAGE))
          .replaceAll("\\R", " ");
    }

    /// The statement that is equivalent to writing this row, for display.
    public String asInsert() {
      return "INSERT INTO %s VALUES (%d, '%s', '%s')"
          .formatted(TABLE, id, node, message.replace("'", "''"));
    }
  }

  /// Commits a row on the node that it names, and creates the table if necessary.
  void add(Entry entry) throws SQLException, InterruptedException;

  /// Drops the table on a node, if it exists.
  void clear(String node) throws SQLException, InterruptedException;

  /// Returns the rows on a node, oldest first; none if the table does not exist.
  List<Entry> read(String node) throws SQLException, InterruptedException;
}
