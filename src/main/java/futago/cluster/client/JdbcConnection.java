package futago.cluster.client;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/// A probe connection over JDBC. Each row is written in its own transaction.
final class JdbcConnection implements ProbeConnection {
  /// The SQLSTATEs with which `IF NOT EXISTS` fails if another session creates the table
  /// concurrently: a unique violation in the catalog, or a duplicate table.
  private static final Set<String> CONCURRENT_CREATE_STATES = Set.of("23505", "42P07");

  /// Creates the table, and fails if another role has taken its name. That role's triggers and
  /// defaults would run with the probe's privileges.
  static final String CREATE =
      """
      CREATE TABLE IF NOT EXISTS %1$s (run bigint, n bigint, written timestamptz DEFAULT now(), PRIMARY KEY (run, n));
      DO $$BEGIN IF NOT EXISTS (SELECT 1 FROM pg_class c JOIN pg_roles r ON r.oid = c.relowner
        WHERE c.oid = '%1$s'::regclass AND (r.rolsuper OR r.rolname = '%2$s'))
      THEN RAISE EXCEPTION '%1$s belongs to another role. Rename or drop it.'; END IF; END$$\
      """
          .formatted(RoleTarget.TABLE, RoleTarget.ROLE);

  /// The first key ("futa") of the advisory lock that marks a session as a writer. The second key
  /// identifies the run. No session ever waits for this lock.
  private static final int WRITER_LOCK_KEY = 0x66757461;

  /// Returns one row for each writing session.
  static final String WRITERS =
      "SELECT 1 FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 2 AND classid = "
          + WRITER_LOCK_KEY;

  private final Connection connection;

  JdbcConnection(Connection connection) {
    this.connection = connection;
  }

  /// Creates the table, and retries once after a race. Routes are tried in parallel, and an
  /// abandoned login might still be creating the table.
  void createTable() throws ProbeException {
    try {
      if (!isCreated()) {
        execute(CREATE);
      }
    } catch (SQLException e) {
      throw new ProbeException(e.getMessage(), e);
    }
  }

  /// Tries to create the table.
  ///
  /// @return false if another session was creating it concurrently
  private boolean isCreated() throws SQLException {
    try {
      execute(CREATE);
      return true;
    } catch (SQLException e) {
      if (CONCURRENT_CREATE_STATES.contains(e.getSQLState())) {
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
      insert.setInt(3, WRITER_LOCK_KEY);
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

  /// Releases the advisory lock first, so that if two runs end together, at least one sees no other
  /// writer. This run's own locks are ignored, because abandoned sessions might still hold them.
  @Override
  public void endRun(long run) throws ProbeException {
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
      // The connection is discarded either way.
    }
  }
}
