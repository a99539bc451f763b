package futago.cluster.probe;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/// A login over PostgreSQL's own protocol; every row is a transaction of its own.
final class JdbcConnection implements ProbeConnection {
  /// What `IF NOT EXISTS` ends with where somebody else makes the table at the same moment: unique
  /// violation in the catalogue, or duplicate table.
  private static final Set<String> MADE_MEANWHILE = Set.of("23505", "42P07");

  static final String CREATE =
      "CREATE TABLE IF NOT EXISTS "
          + RoleTarget.TABLE
          + " (run bigint, n bigint, written timestamptz DEFAULT now(), PRIMARY KEY (run, n))";

  /// Who writes holds an advisory lock as a sign, for which nobody waits. Its first key is this,
  /// "futa", and its second one tells the run.
  private static final int SIGN = 0x66757461;

  /// Has a row for each login that writes.
  static final String WRITERS =
      "SELECT 1 FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 2 AND classid = " + SIGN;

  private final Connection connection;

  JdbcConnection(Connection connection) {
    this.connection = connection;
  }

  /// Two ways to one database are tried at once, and a login that was given up may still be at it:
  /// who comes second finds the table there when he looks again.
  void createTable() throws ProbeException {
    try {
      if (!isCreated()) {
        execute(CREATE);
      }
    } catch (SQLException e) {
      throw new ProbeException(e.getMessage(), e);
    }
  }

  /// @return whether it is there; not if somebody else was making it
  private boolean isCreated() throws SQLException {
    try {
      execute(CREATE);
      return true;
    } catch (SQLException e) {
      if (MADE_MEANWHILE.contains(e.getSQLState())) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public void write(long run, long number) throws ProbeException {
    try (var insert =
        connection.prepareStatement(
            "INSERT INTO "
                + RoleTarget.TABLE
                + " (run, n) SELECT ?, ? FROM pg_try_advisory_lock_shared(?, ?)")) {
      insert.setLong(1, run);
      insert.setLong(2, number);
      insert.setInt(3, SIGN);
      insert.setInt(4, key(run));
      insert.executeUpdate();
    } catch (SQLException e) {
      throw new ProbeException(e.getMessage(), e);
    }
  }

  @Override
  public Set<Long> present(long run) throws ProbeException {
    try (var select =
        connection.prepareStatement("SELECT n FROM " + RoleTarget.TABLE + " WHERE run = ?")) {
      select.setLong(1, run);
      var numbers = new HashSet<Long>();
      try (var rows = select.executeQuery()) {
        while (rows.next()) {
          numbers.add(rows.getLong(1));
        }
      }
      return numbers;
    } catch (SQLException e) {
      throw new ProbeException(e.getMessage(), e);
    }
  }

  @Override
  public void dropTable() throws ProbeException {
    try {
      execute("DROP TABLE IF EXISTS " + RoleTarget.TABLE);
    } catch (SQLException e) {
      throw new ProbeException(e.getMessage(), e);
    }
  }

  /// Its sign goes first, so that of two that end at once one sees no other. Logins of its own that
  /// were given up may still hold one.
  @Override
  public void leave(long run) throws ProbeException {
    try (var statement = connection.createStatement()) {
      statement.execute("SELECT pg_advisory_unlock_all()");
      try (var others = statement.executeQuery(WRITERS + " AND objid <> " + key(run))) {
        if (!others.next()) {
          dropTable();
        }
      }
    } catch (SQLException e) {
      throw new ProbeException(e.getMessage(), e);
    }
  }

  private static int key(long run) {
    return (int) (run & Integer.MAX_VALUE);
  }

  private void execute(String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public void close() {
    try {
      connection.abort(Runnable::run);
    } catch (SQLException _) {
      // It is let go of either way.
    }
  }
}
