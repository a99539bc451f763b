package futago.cluster.client;

import futago.command.Secret;
import futago.remote.Forward;
import futago.remote.RemoteException;
import futago.remote.RemoteNode;
import futago.spec.ClusterSpec;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/// Logs in to the application's database as the application's role. It connects to the virtual IP
/// through an SSH tunnel to a given node, so in a split brain it reaches that node's database.
public final class ApplicationClient implements AutoCloseable {
  /// The limit for the rows that [#execute] returns.
  public static final int MOST_ROWS = 200;

  /// The limit for one statement of [#execute].
  public static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  /// While a statement waits for a lock, it blocks the application's statements behind it.
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);

  private static final String INVALID_PASSWORD = "28P01";

  private final ClusterSpec spec;
  private final RoleTarget.Nodes nodes;
  private final Map<String, Forward> tunnels = new HashMap<>();
  private volatile Optional<Secret> password;
  private boolean closed;

  /// The result of a statement.
  ///
  /// @param columns the column names; empty if the statement returns no rows
  /// @param count the number of rows that were returned or changed
  /// @param truncated whether there are more than [#MOST_ROWS] rows
  public record Result(
      List<String> columns, List<List<String>> rows, long count, boolean truncated) {}

  /// Creates the client without connecting.
  ///
  /// @param password the role's password, if it is known
  public ApplicationClient(ClusterSpec spec, RoleTarget.Nodes nodes, Optional<Secret> password) {
    this.spec = spec;
    this.nodes = nodes;
    this.password = password;
  }

  /// Whether there is a password that the server has not rejected.
  public boolean hasPassword() {
    return password.isPresent();
  }

  public void setPassword(Secret typed) {
    password = Optional.of(typed);
  }

  /// Opens a connection through a node. A wrong password is not used again until one is set again.
  ///
  /// @param timeout how long to wait for each response
  public Connection connect(String node, Duration timeout)
      throws SQLException, InterruptedException {
    var login =
        new ProbeLogin(
            spec.postgresql().access().role(),
            password.orElseThrow(() -> new SQLException("no password")));
    Properties properties = JdbcTarget.properties(spec.postgresql(), login);
    // Unlike Futago's own queries, the user's SQL needs the role's search path.
    properties.remove("options");
    properties.setProperty("ApplicationName", "futago SQL panel");
    properties.setProperty("connectTimeout", Long.toString(CONNECT_TIMEOUT.toSeconds()));
    properties.setProperty("socketTimeout", Long.toString(timeout.toSeconds()));
    Forward tunnel = tunnel(node);
    String url =
        "jdbc:postgresql://127.0.0.1:%d/%s"
            .formatted(tunnel.port(), spec.postgresql().access().usedDatabase());
    try {
      return DriverManager.getConnection(url, properties);
    } catch (SQLException e) {
      if (INVALID_PASSWORD.equals(e.getSQLState())) {
        password = Optional.empty();
      }
      // The driver sees only that the local socket was closed.
      if (tunnel.lastError().orElse(null) instanceof RemoteException refusal) {
        throw new SQLException(e.getMessage(), e.getSQLState(), refusal);
      }
      throw e;
    }
  }

  /// Runs the user's SQL in a session of its own, and returns the last result.
  ///
  /// @return empty if the SQL left a transaction open, which is then rolled back
  public Optional<Result> execute(String node, String sql)
      throws SQLException, InterruptedException {
    try (Connection connection = connect(node, STATEMENT_TIMEOUT.plus(CONNECT_TIMEOUT));
        Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute("SET statement_timeout = " + STATEMENT_TIMEOUT.toMillis());
      statement.execute("SET client_min_messages = notice");
      statement.execute("SET lock_timeout = " + LOCK_TIMEOUT.toMillis());
      statement.setMaxRows(MOST_ROWS + 1);
      var last = new Result(List.of(), List.of(), 0, false);
      for (boolean hasRows = statement.execute(sql);
          hasRows || statement.getUpdateCount() >= 0;
          hasRows = statement.getMoreResults()) {
        last =
            hasRows
                ? rows(statement)
                : new Result(List.of(), List.of(), statement.getUpdateCount(), false);
      }
      // The server warns that there is no transaction, unless the user's SQL left one open.
      statement.execute("ROLLBACK");
      return statement.getWarnings() == null ? Optional.empty() : Optional.of(last);
    }
  }

  private static Result rows(Statement statement) throws SQLException {
    try (ResultSet result = statement.getResultSet()) {
      var columns = new ArrayList<String>();
      for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
        columns.add(result.getMetaData().getColumnLabel(column));
      }
      var rows = new ArrayList<List<String>>();
      while (rows.size() < MOST_ROWS && result.next()) {
        var row = new ArrayList<String>();
        for (int column = 1; column <= columns.size(); column++) {
          row.add(Objects.requireNonNullElse(result.getString(column), "NULL"));
        }
        rows.add(row);
      }
      return new Result(columns, rows, rows.size(), result.next());
    }
  }

  private Forward tunnel(String node) throws SQLException, InterruptedException {
    try {
      // Connect outside the monitor, so that close() does not wait for an unreachable node.
      return tunnel(nodes.get(node));
    } catch (RemoteException | IOException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }

  private synchronized Forward tunnel(RemoteNode node) throws IOException {
    if (closed) {
      throw new IOException("closed");
    }
    if (!tunnels.containsKey(node.name())) {
      tunnels.put(node.name(), node.forward(spec.virtualIp().address(), spec.postgresql().port()));
    }
    return tunnels.get(node.name());
  }

  /// Closes the tunnels. The SSH connections stay open.
  @Override
  public synchronized void close() {
    closed = true;
    tunnels.values().forEach(Forward::close);
    tunnels.clear();
  }
}
