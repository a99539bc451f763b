package futago.practice.workshop;

import futago.command.Secret;
import futago.practice.simulation.RefusedException;
import futago.practice.simulation.SimulatedHosts;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;

/// The guest book of a simulation. The simulated database cannot parse quoted text, so messages are
/// stored URL-encoded.
record SimulatedGuestBook(SimulatedHosts simulation, Secret password) implements GuestBook {
  @Override
  public void add(Entry entry) throws SQLException, InterruptedException {
    String message = URLEncoder.encode(entry.message(), StandardCharsets.UTF_8);
    execute(entry.node(), CREATE);
    execute(
        entry.node(),
        "INSERT INTO %s VALUES (%d, '%s', '%s')"
            .formatted(TABLE, entry.id(), entry.node(), message));
  }

  @Override
  public List<Entry> read(String node) throws SQLException, InterruptedException {
    try {
      return execute(node, SELECT).stream()
          .map(row ->
              new Entry(
                  Long.parseLong(row.get(0)),
                  row.get(1),
                  URLDecoder.decode(row.get(2), StandardCharsets.UTF_8)))
          .toList();
    } catch (SQLException e) {
      if (e.getMessage().contains("does not exist")) {
        return List.of();
      }
      throw e;
    }
  }

  @Override
  public void clear(String node) throws SQLException, InterruptedException {
    execute(node, DROP);
  }

  private List<List<String>> execute(String node, String statement)
      throws SQLException, InterruptedException {
    try {
      return simulation.clientOf(node, password).execute(statement);
    } catch (RefusedException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }
}
