package futago.cluster.sql;

import futago.remote.RemoteException;
import java.util.List;

/// A way to run read-only statements on a server.
public interface SqlSession {
  /// Returns the rows of all statements. Each row is one JSON object.
  ///
  /// @throws QueryException if the server cannot be reached, refuses the login, or rejects a
  ///   statement
  List<String> query(String database, String statements)
      throws QueryException, RemoteException, InterruptedException;
}
