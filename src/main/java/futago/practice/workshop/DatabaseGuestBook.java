package futago.practice.workshop;

import futago.cluster.client.ApplicationClient;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The guest book in a real database.
public record DatabaseGuestBook(ApplicationClient client) implements GuestBook {
  private static final String UNDEFINED_TABLE = "42P01";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int MOST_ROWS = 10_000;

  @Override
  public void add(Entry entry) throws SQLException, InterruptedException {
    try (Connection connection = client.connect(entry.node(), TIMEOUT);
        Statement create = connection.createStatement();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO " + TABLE + " VALUES (?, ?, ?)")) {
      create.execute(CREATE);
      insert.setLong(1, entry.id());
      insert.setString(2, entry.node());
      insert.setString(3, entry.message());
      insert.executeUpdate();
    }
  }

  @Override
  public List<Entry> read(String node) throws SQLException, InterruptedException {
    try (Connection connection = client.connect(node, TIMEOUT);
        Statement select = connection.createStatement()) {
      select.setMaxRows(MOST_ROWS);
      var entries = new ArrayList<Entry>();
      try (ResultSet rows = select.executeQuery(SELECT)) {
        while (rows.next()) {
          entries.add(new Entry(rows.getLong(1), text(rows, 2), text(rows, 3)));
        }
      }
      return List.copyOf(entries);
    } catch (SQLException e) {
      if (UNDEFINED_TABLE.equals(e.getSQLState())) {
        return List.of();
      }
      throw e;
    }
  }

  @Override
  public void clear(String node) throws SQLException, InterruptedException {
    try (Connection connection = client.connect(node, TIMEOUT);
        Statement drop = connection.createStatement()) {
      drop.execute(DROP);
    }
  }

  private static String text(ResultSet rows, int column) throws SQLException {
    return Objects.requireNonNullElse(rows.getString(column), "");
  }
}
