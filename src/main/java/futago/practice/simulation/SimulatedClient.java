package futago.practice.simulation;

import java.util.List;

/// A client of the simulated database.
@FunctionalInterface
public interface SimulatedClient {
  /// Executes a statement in its own transaction.
  ///
  /// @return the result rows
  /// @throws RefusedException if the server is no longer responding or rejects the statement
  List<List<String>> execute(String statement) throws RefusedException, InterruptedException;
}
